import{C as e,Tn as t,ni as n,w as r}from"./shared.js";import{D as i,_ as a,f as o,g as s,r as c,v as l,w as u,x as d}from"./figures.js";import{t as f}from"./Chart.js";var p={"15m":[4,8,12,24,48,96],hour:[1,2,3,4,6,12,24],day:[1,2,7],week:[1],month:[1,2,3,6,12]}
,m=[`first`,`second`,`third`]
,h={value:null,text:`–`}
,g=e=>(e?.rows??[]).map(e=>({row:e,start:Date.parse(e.start??``),end:Date.parse(e.end??``)}))
;function _(e,t,n){let r=g(n)
;return e.data.series.rows.map((n,i)=>{let a=r[i]
;return!a||a.start>e.data.now?h:e.cell(t,a.row,{from:l(a.start),to:l(a.end)})})}
function v({view:e,...n}){let{selection:r,series:a,now:o}=e.data
,{step:c,zone:l,range:m}=r
,h=g(a).map(({start:e,end:t})=>({name:d(e,t,c,l),tick:u(e,c,l,m.from===m.to),isProvisional:s(e,t,o)}))
;return t(f,{half:!0,slots:h,strides:p[c],axis:i(`step`),...n})}
function y({view:n}){let{range:s,step:l}=n.data.selection
,u=a(s)
,d=u.map(e=>[e,i(`step.${e}`)])
,f=o([l,...u],r.value.step)
;return t(c,{label:i(`step`),value:f,options:d,onChange:t=>e({step:t})})}
function b({view:e,volume:{title:n,bars:r,more:a=[]}}){let s=[...r,...a].map((t,n)=>({...e.column(t),mark:r.includes(t)?`bar`:`none`,color:m[n]??``,cells:_(e,t,e.data.series)}))
;return t(v,{view:e,title:i(n),series:s,kind:e.kind(o(r,``)),controls:t(y,{view:e})})}
function x({view:a}){let{trends:s,volume:l}=a.tab
,u=o(s,r.value.trend)
,d=[{...a.column(u),mark:`line`,color:`current`,cells:_(a,u,a.data.series)}]
,f=_(a,u,a.data.previousSeries).map(e=>({...e,heat:``}))
;f.some(({value:e})=>e)&&d.push({key:`previous`,title:i(`chart.previous`),mark:`line`,color:`previous`,cells:f});
let p=s.map(e=>[e,i(`metric.${e}`)])
;return t(v,{view:a,title:i(`chart.trend`),series:d,kind:a.kind(u),target:u===`service_level`?a.target:null,controls:t(n,{children:[t(c,{label:i(`chart.metric`),value:u,options:p,onChange:t=>e({trend:t})}),!l&&t(y,{view:a})]})})}
export{x as Trend,b as Volume};