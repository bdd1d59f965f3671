import{C,En as t,S,c}from"./shared.js";import{C as l,D,E,S as s,a,i,p,y}from"./figures.js";import{r}from"./scales.js";var u=[1,2,3,4,5,6,7]
,m=Array.from({length:24},(C,t)=>t)
;function h({view:h,metrics:g}){let _=p(g,C.value.heat)
,v=h.kind(_)
,d=(h.data.weekdays?.rows??[]).flatMap(({weekday:C=0,hour:t=0,metrics:S})=>{let c=S[_]??null
;return c===null||c===0&&v===`count`?[]:{weekday:C,hour:t,value:c}})
,b=_===`service_level`
,x=C=>b?1-C:C
,[n]=[...d].sort((C,t)=>x(t.value)-x(C.value))
,e=b?h.target:null
,w=(C,S)=>{let l=d.find(t=>t.weekday===C&&t.hour===S)?.value
;if(l===void 0||!n)return t(`td`,{class:`shade-0`},S);let E=c(l,e)
;return t(`td`,{class:E||`shade-${e===null?r(x(l),x(n.value)):0}`,children:[s(l,v),E&&t(`span`,{class:`unseen`,children:[`, `,D(`target.missed`)]})]},S)}
,T=n&&{value:s(n.value,v),day:E(n.weekday),hour:y(n.hour)}
,o=[T&&D(b?`heat.low`:`heat.peak`,T),e&&D(`target.is`,{target:s(e,v)})]
,f=g.map(C=>[C,D(`metric.${C}`)])
;return t(a,{title:D(`heat.title`),definition:h.column(_).definition,note:o.filter(Boolean).join(` · `),controls:t(i,{label:D(`heat.metric`),value:_,options:f,onChange:C=>S({heat:C})}),children:t(`div`,{class:`scroller`,role:`group`,"aria-label":D(`heat.title`),tabIndex:0,children:t(`table`,{class:`heat-map`,children:[t(`thead`,{children:t(`tr`,{children:[t(`th`,{scope:`col`,children:t(`span`,{class:`unseen`,children:D(`heat.day`)})}),m.map(C=>t(`th`,{scope:`col`,children:l(C)},C))]})}),t(`tbody`,{children:u.map(C=>t(`tr`,{children:[t(`th`,{scope:`row`,children:E(C)}),m.map(t=>w(C,t))]},C))})]})})})}
export{h as HeatMap};