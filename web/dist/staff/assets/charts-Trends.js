import{C as e,En as t,S as n,ui as r}from"./shared.js";import{S as i,T as a,d as o,g as s,h as c,m as l,r as u,y as d}from"./figures.js";import{t as f}from"./Chart.js";var p={"15m":[4,8,12,24,48,96],hour:[1,2,3,4,6,12,24],day:[1,2,7],week:[1],month:[1,2,3,6,12]}
,m=[`first`,`second`,`third`]
,h={value:null,text:`–`}
,g=e=>(e?.rows??[]).map(e=>({row:e,start:Date.parse(e.start??``),end:Date.parse(e.end??``)}))
;function _(e,t,n){let r=g(n)
;return e.data.series.rows.map((n,i)=>{let a=r[i]
;return!a||a.start>e.data.now?h:e.cell(t,a.row,{from:s(a.start),to:s(a.end)})})}
function v({view:e,...n}){let{selection:r,series:o,now:s}=e.data
,{step:c,zone:u,range:m}=r
,h=g(o).map(({start:e,end:t})=>({name:d(e,t,c,u),tick:i(e,c,u,m.from===m.to),isProvisional:l(e,t,s)}))
;return t(f,{half:!0,slots:h,strides:p[c],axis:a(`step`),...n})}
function y({view:r}){let{range:i,step:s}=r.data.selection
,l=c(i)
,d=l.map(e=>[e,a(`step.${e}`)])
,f=o([s,...l],e.value.step)
;return t(u,{label:a(`step`),value:f,options:d,onChange:e=>n({step:e})})}
function b({view:e,volume:{title:n,bars:r,line:i,more:s=[]}}){let c=[...r,...s].map((t,n)=>({...e.column(t),mark:r.includes(t)?`bar`:`none`,color:m[n]??``,cells:_(e,t,e.data.series)}))
;return i&&c.push({...e.column(i),mark:`line`,color:`third`,cells:_(e,i,e.data.series)}),t(v,{view:e,title:a(n),series:c,kind:e.kind(o(r,``)),controls:t(y,{view:e})})}
function x({view:i}){let{trends:s,volume:c}=i.tab
,l=o(s,e.value.trend)
,d=[{...i.column(l),mark:`line`,color:`current`,cells:_(i,l,i.data.series)}]
,f=_(i,l,i.data.previousSeries).map(e=>({...e,heat:``}))
;f.some(({value:e})=>e)&&d.push({key:`previous`,title:a(`chart.previous`),mark:`line`,color:`previous`,cells:f});
let p=s.map(e=>[e,a(`metric.${e}`)])
;return t(v,{view:i,title:a(`chart.trend`),series:d,kind:i.kind(l),target:l===`service_level`?i.target:null,controls:t(r,{children:[t(u,{label:a(`chart.metric`),value:l,options:p,onChange:e=>n({trend:e})}),!c&&t(y,{view:i})]})})}
export{x as Trend,b as Volume};