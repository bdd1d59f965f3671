import{D as e,T as t,c as n,h as r,i,l as a,n as o,o as s,u as c}from"./figures.js";import{t as l}from"./Chart.js";import{Tn as u}from"./shared.js";var d={bot_lookups:s,bot_results:a}
,f=e=>e.reduce((e,t)=>e+t,0)
;function p(e,n){let r=n?e/n:null
;return{value:r,text:t(r,`ratio`)}}
function m({view:t,metric:r,half:a}){if(r===`wait_histogram`)return u(h,{view:t});let{title:s,definition:l}=t.column(r)
,m=Object.entries(t.data.total.breakdowns[r]??{})
,g=f(m.map(([,e])=>e))
;m.sort(([e,t],[n,i])=>r===`survey_scores`&&Number(n)-Number(e)||i-t);
let _=m.map(([e,i])=>{let a=(d[r]??n)(e)
;return{key:e,name:a,cells:[t.part(r,e,a),p(i,g)]}})
,v=[{key:r,title:e(t.kind(r)===`duration`?`table.duration`:`table.count`)},{key:`share`,title:e(`table.share`)}]
,y=r===`dispositions`&&c(m.map(([e])=>e))
;return u(i,{title:s,definition:l,half:a,children:[_.length?u(o,{label:s,name:e(`part.${r}`),columns:v,rows:_,bars:!0}):u(`p`,{children:e(`table.empty`)}),r===`bot_results`&&u(`p`,{class:`soft small-text`,children:e(`bots.all`)}),y&&u(`p`,{class:`soft small-text`,children:e(`table.noDispositions`)})]})}
function h({view:n}){let{key:i,title:a,definition:o}=n.column(`wait_histogram`)
,s=e=>t(Number(e)*1e3,`duration`)
,c=[...r,`longer`].map((e,t)=>{let[i,a]=[r[t-1],r[t]]
,o=a?`≤`:`>`
,c=Number(a??i)
,l=`${o}${c<120?`${c}s`:`${c/60}m`}`
,u=i&&a?`${s(i)} – ${s(a)}`:`${o} ${s(a??i)}`
;return{name:u,tick:l,cell:n.part(`wait_histogram`,e,u)}})
,d=c.map(({cell:e})=>e.value??0)
,m=d.map((e,t)=>p(f(d.slice(0,t+1)),f(d)))
;return u(l,{half:!0,title:a,definition:o,axis:e(`part.wait_histogram`),slots:c,kind:`count`,strides:[1],labelWidth:37,series:[{key:i,title:e(`metric.answered`),mark:`bar`,color:`first`,cells:c.map(({cell:e})=>e)},{key:`cumulative`,title:e(`chart.cumulative`),mark:`none`,color:``,cells:m}]})}
export{m as Breakdown};