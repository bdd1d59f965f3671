import{C as e,T as t,c as n,i as r,l as i,n as a,o,p as s,s as c}from"./figures.js";import{t as l}from"./Chart.js";import{En as u}from"./shared.js";var d={bot_lookups:o,bot_results:n}
,f=e=>e.reduce((e,t)=>e+t,0)
;function p(t,n){let r=n?t/n:null
;return{value:r,text:e(r,`ratio`)}}
function m({view:e,metric:n,half:o}){if(n===`wait_histogram`)return u(h,{view:e,half:o});let{title:s,definition:l}=e.column(n)
,m=Object.entries(e.data.total.breakdowns[n]??{})
,g=f(m.map(([,e])=>e))
;m.sort(([e,t],[r,i])=>n===`survey_scores`&&Number(r)-Number(e)||i-t);
let _=m.map(([t,r])=>{let i=(d[n]??c)(t)
;return{key:t,name:i,cells:[e.part(n,t,i),p(r,g)]}})
,v=[{key:n,title:t(e.kind(n)===`duration`?`table.duration`:`table.count`)},{key:`share`,title:t(`table.share`)}]
,y=n===`dispositions`&&i(m.map(([e])=>e))
;return u(r,{title:s,definition:l,half:o,children:[_.length?u(a,{label:s,name:t(`part.${n}`),columns:v,rows:_,bars:!0}):u(`p`,{children:t(`table.empty`)}),n===`bot_results`&&u(`p`,{class:`soft small-text`,children:t(`bots.all`)}),y&&u(`p`,{class:`soft small-text`,children:t(`table.noDispositions`)})]})}
function h({view:n,half:r}){let{key:i,title:a,definition:o}=n.column(`wait_histogram`)
,c=t=>e(Number(t)*1e3,`duration`)
,d=[...s,`longer`].map((e,t)=>{let[r,i]=[s[t-1],s[t]]
,a=i?`≤`:`>`
,o=Number(i??r)
,l=`${a}${o<120?`${o}s`:`${o/60}m`}`
,u=r&&i?`${c(r)} – ${c(i)}`:`${a} ${c(i??r)}`
;return{name:u,tick:l,cell:n.part(`wait_histogram`,e,u)}})
,m=d.map(({cell:e})=>e.value??0)
,h=m.map((e,t)=>p(f(m.slice(0,t+1)),f(m)))
;return u(l,{half:r,title:a,definition:o,axis:t(`part.wait_histogram`),slots:d,kind:`count`,strides:[1],labelWidth:37,series:[{key:i,title:t(`metric.answered`),mark:`bar`,color:`first`,cells:d.map(({cell:e})=>e)},{key:`cumulative`,title:t(`chart.cumulative`),mark:`none`,color:``,cells:h}]})}
export{m as Breakdown};