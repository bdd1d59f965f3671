import{D as e,T as t,a as n,c as r,d as i,h as a,l as o,n as s,s as c,u as l}from"./figures.js";import{t as u}from"./Chart.js";import{En as d}from"./shared.js";var f={action_outcomes:r,bot_lookups:c,bot_results:l}
,p=e=>e.reduce((e,t)=>e+t,0)
;function m(e,n){let r=n?e/n:null
;return{value:r,text:t(r,`ratio`)}}
function h({view:t,metric:r,half:a}){if(r===`wait_histogram`)return d(g,{view:t,half:a});let{title:c,definition:l}=t.column(r)
,u=Object.entries(t.data.total.breakdowns[r]??{})
,h=p(u.map(([,e])=>e))
;u.sort(([e,t],[n,i])=>r===`survey_scores`&&Number(n)-Number(e)||i-t);
let _=u.map(([e,n])=>{let i=(f[r]??o)(e)
;return{key:e,name:i,cells:[t.part(r,e,i),m(n,h)]}})
,v=[{key:r,title:e(t.kind(r)===`duration`?`table.duration`:`table.count`)},{key:`share`,title:e(`table.share`)}]
,y=r===`dispositions`&&i(u.map(([e])=>e))
;return d(n,{title:c,definition:l,half:a,children:[_.length?d(s,{label:c,name:e(`part.${r}`),columns:v,rows:_,bars:!0}):d(`p`,{children:e(`table.empty`)}),r===`bot_results`&&d(`p`,{class:`soft small-text`,children:e(`bots.all`)}),y&&d(`p`,{class:`soft small-text`,children:e(`table.noDispositions`)})]})}
function g({view:n,half:r}){let{key:i,title:o,definition:s}=n.column(`wait_histogram`)
,c=e=>t(Number(e)*1e3,`duration`)
,l=[...a,`longer`].map((e,t)=>{let[r,i]=[a[t-1],a[t]]
,o=i?`≤`:`>`
,s=Number(i??r)
,l=`${o}${s<120?`${s}s`:`${s/60}m`}`
,u=r&&i?`${c(r)} – ${c(i)}`:`${o} ${c(i??r)}`
;return{name:u,tick:l,cell:n.part(`wait_histogram`,e,u)}})
,f=l.map(({cell:e})=>e.value??0)
,h=f.map((e,t)=>m(p(f.slice(0,t+1)),p(f)))
;return d(u,{half:r,title:o,definition:s,axis:e(`part.wait_histogram`),slots:l,kind:`count`,strides:[1],labelWidth:37,series:[{key:i,title:e(`metric.answered`),mark:`bar`,color:`first`,cells:l.map(({cell:e})=>e)},{key:`cumulative`,title:e(`chart.cumulative`),mark:`none`,color:``,cells:h}]})}
export{h as Breakdown};