import{b as e,ti as f,x,yn as r}from"./shared.js";import{D as s,_ as a,g,i,p,v,w as u,x as d}from"./figures.js";import{t}from"./Chart.js";var c={"15m":[4,8,12,24,48,96],hour:[1,2,3,4,6,12,24],day:[1,2,7],week:[1],month:[1,2,3,6,12]}
,m=[`first`,`second`,`third`]
,h={value:null,text:`–`}
,o=e=>(e?.rows??[]).map(e=>({row:e,start:Date.parse(e.start??``),end:Date.parse(e.end??``)}))
;function _(e,f,x){let r=o(x)
;return e.data.series.rows.map((x,s)=>{let a=r[s]
;return!a||a.start>e.data.now?h:e.cell(f,a.row,{from:v(a.start),to:v(a.end)})})}
function l({view:e,...f}){let{selection:x,series:a,now:i}=e.data
,{step:p,zone:v,range:m}=x
,h=o(a).map(({start:e,end:f})=>({name:d(e,f,p,v),tick:u(e,p,v,m.from===m.to),isProvisional:g(e,f,i)}))
;return r(t,{half:!0,slots:h,strides:c[p],axis:s(`step`),...f})}
function y({view:f}){let{range:g,step:v}=f.data.selection
,u=a(g)
,d=u.map(e=>[e,s(`step.${e}`)])
,t=p([v,...u],x.value.step)
;return r(i,{label:s(`step`),value:t,options:d,onChange:f=>e({step:f})})}
function b({view:e,volume:{title:f,bars:x,line:a,more:g=[]}}){let i=[...x,...g].map((f,r)=>({...e.column(f),mark:x.includes(f)?`bar`:`none`,color:m[r]??``,cells:_(e,f,e.data.series)}))
;return a&&i.push({...e.column(a),mark:`line`,color:`third`,cells:_(e,a,e.data.series)}),r(l,{view:e,title:s(f),download:{title:s(`download.series`),file:`report-by-${e.data.selection.step}`},series:i,kind:e.kind(p(x,``)),controls:r(y,{view:e})})}
function n({view:a}){let{trends:g,volume:v}=a.tab
,u=p(g,x.value.trend)
,d=[{...a.column(u),mark:`line`,color:`current`,cells:_(a,u,a.data.series)}]
,t=_(a,u,a.data.previousSeries).map(e=>({...e,heat:``}))
;t.some(({value:e})=>e)&&d.push({key:`previous`,title:s(`chart.previous`),mark:`line`,color:`previous`,cells:t});
let c=g.map(e=>[e,s(`metric.${e}`)])
;return r(l,{view:a,title:s(`chart.trend`),series:d,kind:a.kind(u),target:u===`service_level`?a.target:null,controls:r(f,{children:[r(i,{label:s(`chart.metric`),value:u,options:c,onChange:f=>e({trend:f})}),!v&&r(y,{view:a})]})})}
export{n as Trend,b as Volume};