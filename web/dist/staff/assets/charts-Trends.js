import{C as e,En as f,S as n,ci as r}from"./shared.js";import{D as s,_ as a,g,i,p,v,w as u,x}from"./figures.js";import{t}from"./Chart.js";var c={"15m":[4,8,12,24,48,96],hour:[1,2,3,4,6,12,24],day:[1,2,7],week:[1],month:[1,2,3,6,12]}
,m=[`first`,`second`,`third`]
,h={value:null,text:`–`}
,o=e=>(e?.rows??[]).map(e=>({row:e,start:Date.parse(e.start??``),end:Date.parse(e.end??``)}))
;function _(e,f,n){let r=o(n)
;return e.data.series.rows.map((n,s)=>{let a=r[s]
;return!a||a.start>e.data.now?h:e.cell(f,a.row,{from:v(a.start),to:v(a.end)})})}
function l({view:e,...n}){let{selection:r,series:a,now:i}=e.data
,{step:p,zone:v,range:m}=r
,h=o(a).map(({start:e,end:f})=>({name:x(e,f,p,v),tick:u(e,p,v,m.from===m.to),isProvisional:g(e,f,i)}))
;return f(t,{half:!0,slots:h,strides:c[p],axis:s(`step`),...n})}
function y({view:r}){let{range:g,step:v}=r.data.selection
,u=a(g)
,x=u.map(e=>[e,s(`step.${e}`)])
,t=p([v,...u],e.value.step)
;return f(i,{label:s(`step`),value:t,options:x,onChange:e=>n({step:e})})}
function b({view:e,volume:{title:n,bars:r,line:a,more:g=[]}}){let i=[...r,...g].map((f,n)=>({...e.column(f),mark:r.includes(f)?`bar`:`none`,color:m[n]??``,cells:_(e,f,e.data.series)}))
;return a&&i.push({...e.column(a),mark:`line`,color:`third`,cells:_(e,a,e.data.series)}),f(l,{view:e,title:s(n),download:{title:s(`download.series`),file:`report-by-${e.data.selection.step}`},series:i,kind:e.kind(p(r,``)),controls:f(y,{view:e})})}
function d({view:a}){let{trends:g,volume:v}=a.tab
,u=p(g,e.value.trend)
,x=[{...a.column(u),mark:`line`,color:`current`,cells:_(a,u,a.data.series)}]
,t=_(a,u,a.data.previousSeries).map(e=>({...e,heat:``}))
;t.some(({value:e})=>e)&&x.push({key:`previous`,title:s(`chart.previous`),mark:`line`,color:`previous`,cells:t});
let c=g.map(e=>[e,s(`metric.${e}`)])
;return f(l,{view:a,title:s(`chart.trend`),series:x,kind:a.kind(u),target:u===`service_level`?a.target:null,controls:f(r,{children:[f(i,{label:s(`chart.metric`),value:u,options:c,onChange:e=>n({trend:e})}),!v&&f(y,{view:a})]})})}
export{d as Trend,b as Volume};