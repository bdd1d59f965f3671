import{C as e,En as t,S as n,di as r}from"./shared.js";import{C as i,E as a,_ as o,b as s,f as c,g as l,h as u,r as d}from"./figures.js";import{t as f}from"./Chart.js";var p={"15m":[4,8,12,24,48,96],hour:[1,2,3,4,6,12,24],day:[1,2,7],week:[1],month:[1,2,3,6,12]}
,m=[`first`,`second`,`third`]
,h={value:null,text:`–`}
,g=e=>(e?.rows??[]).map(e=>({row:e,start:Date.parse(e.start??``),end:Date.parse(e.end??``)}))
;function _(e,t,n){let r=g(n)
;return e.data.series.rows.map((n,i)=>{let a=r[i]
;return!a||a.start>e.data.now?h:e.cell(t,a.row,{from:o(a.start),to:o(a.end)})})}
function v({view:e,...n}){let{selection:r,series:o,now:c}=e.data
,{step:l,zone:d,range:m}=r
,h=g(o).map(({start:e,end:t})=>({name:s(e,t,l,d),tick:i(e,l,d,m.from===m.to),isProvisional:u(e,t,c)}))
;return t(f,{half:!0,slots:h,strides:p[l],axis:a(`step`),...n})}
function y({view:r}){let{range:i,step:o}=r.data.selection
,s=l(i)
,u=s.map(e=>[e,a(`step.${e}`)])
,f=c([o,...s],e.value.step)
;return t(d,{label:a(`step`),value:f,options:u,onChange:e=>n({step:e})})}
function b({view:e,volume:{title:n,bars:r,line:i,more:o=[]}}){let s=[...r,...o].map((t,n)=>({...e.column(t),mark:r.includes(t)?`bar`:`none`,color:m[n]??``,cells:_(e,t,e.data.series)}))
;return i&&s.push({...e.column(i),mark:`line`,color:`third`,cells:_(e,i,e.data.series)}),t(v,{view:e,title:a(n),series:s,kind:e.kind(c(r,``)),controls:t(y,{view:e})})}
function x({view:i}){let{trends:o,volume:s}=i.tab
,l=c(o,e.value.trend)
,u=[{...i.column(l),mark:`line`,color:`current`,cells:_(i,l,i.data.series)}]
,f=_(i,l,i.data.previousSeries).map(e=>({...e,heat:``}))
;f.some(({value:e})=>e)&&u.push({key:`previous`,title:a(`chart.previous`),mark:`line`,color:`previous`,cells:f});
let p=o.map(e=>[e,a(`metric.${e}`)])
;return t(v,{view:i,title:a(`chart.trend`),series:u,kind:i.kind(l),target:l===`service_level`?i.target:null,controls:t(r,{children:[t(d,{label:a(`chart.metric`),value:l,options:p,onChange:e=>n({trend:e})}),!s&&t(y,{view:i})]})})}
export{x as Trend,b as Volume};