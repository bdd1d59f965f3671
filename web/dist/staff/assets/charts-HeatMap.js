import{a as e,b,x,yn as f}from"./shared.js";import{C,D,E,S,a,i,p,y}from"./figures.js";import{r}from"./scales.js";var u=[1,2,3,4,5,6,7]
,m=Array.from({length:24},(e,b)=>b)
;function h({view:h,metrics:g}){let _=p(g,x.value.heat)
,v=h.kind(_)
,d=(h.data.weekdays?.rows??[]).flatMap(({weekday:e=0,hour:b=0,metrics:x})=>{let f=x[_]??null
;return f===null||f===0&&v===`count`?[]:{weekday:e,hour:b,value:f}})
,t=_===`service_level`
,n=e=>t?1-e:e
,[s]=[...d].sort((e,b)=>n(b.value)-n(e.value))
,l=t?h.target:null
,w=(b,x)=>{let C=d.find(e=>e.weekday===b&&e.hour===x)?.value
;if(C===void 0||!s)return f(`td`,{class:`shade-0`},x);let E=e(C,l)
;return f(`td`,{class:E||`shade-${l===null?r(n(C),n(s.value)):0}`,children:[S(C,v),E&&f(`span`,{class:`unseen`,children:[`, `,D(`target.missed`)]})]},x)}
,T=s&&{value:S(s.value,v),day:E(s.weekday),hour:y(s.hour)}
,o=[T&&D(t?`heat.low`:`heat.peak`,T),l&&D(`target.is`,{target:S(l,v)})]
,c=g.map(e=>[e,D(`metric.${e}`)])
;return f(a,{title:D(`heat.title`),definition:h.column(_).definition,note:o.filter(Boolean).join(` · `),controls:f(i,{label:D(`heat.metric`),value:_,options:c,onChange:e=>b({heat:e})}),children:f(`div`,{class:`scroller`,role:`group`,"aria-label":D(`heat.title`),tabIndex:0,children:f(`table`,{class:`heat-map`,children:[f(`thead`,{children:f(`tr`,{children:[f(`th`,{scope:`col`,children:f(`span`,{class:`unseen`,children:D(`heat.day`)})}),m.map(e=>f(`th`,{scope:`col`,children:C(e)},e))]})}),f(`tbody`,{children:u.map(e=>f(`tr`,{children:[f(`th`,{scope:`row`,children:E(e)}),m.map(b=>w(e,b))]},e))})]})})})}
export{h as HeatMap};