import{C as e,En as t,S as n,c as r}from"./shared.js";import{C as i,D as a,E as o,S as s,a as c,i as l,p as u,y as d}from"./figures.js";import{r as f}from"./scales.js";var p=[1,2,3,4,5,6,7]
,m=Array.from({length:24},(e,t)=>t)
;function h({view:h,metrics:g}){let _=u(g,e.value.heat)
,v=h.kind(_)
,y=(h.data.weekdays?.rows??[]).flatMap(({weekday:e=0,hour:t=0,metrics:n})=>{let r=n[_]??null
;return r===null||r===0&&v===`count`?[]:{weekday:e,hour:t,value:r}})
,b=_===`service_level`
,x=e=>b?1-e:e
,[S]=[...y].sort((e,t)=>x(t.value)-x(e.value))
,C=b?h.target:null
,w=(e,n)=>{let i=y.find(t=>t.weekday===e&&t.hour===n)?.value
;if(i===void 0||!S)return t(`td`,{class:`shade-0`},n);let o=r(i,C)
;return t(`td`,{class:o||`shade-${C===null?f(x(i),x(S.value)):0}`,children:[s(i,v),o&&t(`span`,{class:`unseen`,children:[`, `,a(`target.missed`)]})]},n)}
,T=S&&{value:s(S.value,v),day:o(S.weekday),hour:d(S.hour)}
,E=[T&&a(b?`heat.low`:`heat.peak`,T),C&&a(`target.is`,{target:s(C,v)})]
,D=g.map(e=>[e,a(`metric.${e}`)])
;return t(c,{title:a(`heat.title`),definition:h.column(_).definition,note:E.filter(Boolean).join(` · `),controls:t(l,{label:a(`heat.metric`),value:_,options:D,onChange:e=>n({heat:e})}),children:t(`div`,{class:`scroller`,role:`group`,"aria-label":a(`heat.title`),tabIndex:0,children:t(`table`,{class:`heat-map`,children:[t(`thead`,{children:t(`tr`,{children:[t(`th`,{scope:`col`,children:t(`span`,{class:`unseen`,children:a(`heat.day`)})}),m.map(e=>t(`th`,{scope:`col`,children:i(e)},e))]})}),t(`tbody`,{children:p.map(e=>t(`tr`,{children:[t(`th`,{scope:`row`,children:o(e)}),m.map(t=>w(e,t))]},e))})]})})})}
export{h as HeatMap};