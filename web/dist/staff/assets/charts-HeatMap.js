import{S as e,d as t,wn as n,x as r}from"./shared.js";import{T as i,_ as a,b as o,d as s,i as c,r as l,w as u,x as d}from"./figures.js";import{r as f}from"./scales.js";var p=[1,2,3,4,5,6,7]
,m=Array.from({length:24},(e,t)=>t)
;function h({view:h,metrics:g}){let _=s(g,e.value.heat)
,v=h.kind(_)
,y=(h.data.weekdays?.rows??[]).flatMap(({weekday:e=0,hour:t=0,metrics:n})=>{let r=n[_]??null
;return r===null||r===0&&v===`count`?[]:{weekday:e,hour:t,value:r}})
,b=_===`service_level`
,x=e=>b?1-e:e
,[S]=[...y].sort((e,t)=>x(t.value)-x(e.value))
,C=b?h.target:null
,w=(e,r)=>{let a=y.find(t=>t.weekday===e&&t.hour===r)?.value
;if(a===void 0||!S)return n(`td`,{class:`shade-0`},r);let s=t(a,C)
;return n(`td`,{class:s||`shade-${C===null?f(x(a),x(S.value)):0}`,children:[o(a,v),s&&n(`span`,{class:`unseen`,children:[`, `,i(`target.missed`)]})]},r)}
,T=S&&{value:o(S.value,v),day:u(S.weekday),hour:a(S.hour)}
,E=[T&&i(b?`heat.low`:`heat.peak`,T),C&&i(`target.is`,{target:o(C,v)})]
,D=g.map(e=>[e,i(`metric.${e}`)])
;return n(c,{title:i(`heat.title`),definition:h.column(_).definition,note:E.filter(Boolean).join(` · `),controls:n(l,{label:i(`heat.metric`),value:_,options:D,onChange:e=>r({heat:e})}),children:n(`div`,{class:`scroller`,role:`group`,"aria-label":i(`heat.title`),tabIndex:0,children:n(`table`,{class:`heat-map`,children:[n(`thead`,{children:n(`tr`,{children:[n(`th`,{scope:`col`,children:n(`span`,{class:`unseen`,children:i(`heat.day`)})}),m.map(e=>n(`th`,{scope:`col`,children:d(e)},e))]})}),n(`tbody`,{children:p.map(e=>n(`tr`,{children:[n(`th`,{scope:`row`,children:u(e)}),m.map(t=>w(e,t))]},e))})]})})})}
export{h as HeatMap};