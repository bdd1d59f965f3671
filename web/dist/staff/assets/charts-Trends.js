import{C as e,En as t,S as n,ci as r}from"./shared.js";import{D as i,_ as a,g as o,i as s,p as c,v as l,w as u,x as d}from"./figures.js";import{t as f}from"./Chart.js";var p={"15m":[4,8,12,24,48,96],hour:[1,2,3,4,6,12,24],day:[1,2,7],week:[1],month:[1,2,3,6,12]}
,m=[`first`,`second`,`third`]
,h={value:null,text:`–`}
,g=e=>(e?.rows??[]).map(e=>({row:e,start:Date.parse(e.start??``),end:Date.parse(e.end??``)}))
;function _(e,t,n){let r=g(n)
;return e.data.series.rows.map((n,i)=>{let a=r[i]
;return!a||a.start>e.data.now?h:e.cell(t,a.row,{from:l(a.start),to:l(a.end)})})}
function v({view:e,...n}){let{selection:r,series:a,now:s}=e.data
,{step:c,zone:l,range:m}=r
,h=g(a).map(({start:e,end:t})=>({name:d(e,t,c,l),tick:u(e,c,l,m.from===m.to),isProvisional:o(e,t,s)}))
;return t(f,{half:!0,slots:h,strides:p[c],axis:i(`step`),...n})}
function y({view:r}){let{range:o,step:l}=r.data.selection
,u=a(o)
,d=u.map(e=>[e,i(`step.${e}`)])
,f=c([l,...u],e.value.step)
;return t(s,{label:i(`step`),value:f,options:d,onChange:e=>n({step:e})})}
function b({view:e,volume:{title:n,bars:r,line:a,more:o=[]}}){let s=[...r,...o].map((t,n)=>({...e.column(t),mark:r.includes(t)?`bar`:`none`,color:m[n]??``,cells:_(e,t,e.data.series)}))
;return a&&s.push({...e.column(a),mark:`line`,color:`third`,cells:_(e,a,e.data.series)}),t(v,{view:e,title:i(n),download:{title:i(`download.series`),file:`report-by-${e.data.selection.step}`},series:s,kind:e.kind(c(r,``)),controls:t(y,{view:e})})}
function x({view:a}){let{trends:o,volume:l}=a.tab
,u=c(o,e.value.trend)
,d=[{...a.column(u),mark:`line`,color:`current`,cells:_(a,u,a.data.series)}]
,f=_(a,u,a.data.previousSeries).map(e=>({...e,heat:``}))
;f.some(({value:e})=>e)&&d.push({key:`previous`,title:i(`chart.previous`),mark:`line`,color:`previous`,cells:f});
let p=o.map(e=>[e,i(`metric.${e}`)])
;return t(v,{view:a,title:i(`chart.trend`),series:d,kind:a.kind(u),target:u===`service_level`?a.target:null,controls:t(r,{children:[t(s,{label:i(`chart.metric`),value:u,options:p,onChange:e=>n({trend:e})}),!l&&t(y,{view:a})]})})}
export{x as Trend,b as Volume};