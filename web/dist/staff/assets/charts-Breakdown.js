import{E as e,c as t,i as n,l as r,m as i,n as a,o,s,u as c,w as l}from"./figures.js";import{t as u}from"./Chart.js";import{En as d}from"./shared.js";var f={action_outcomes:s,bot_lookups:o,bot_results:r}
,p=e=>e.reduce((e,t)=>e+t,0)
;function m(e,t){let n=t?e/t:null
;return{value:n,text:l(n,`ratio`)}}
function h({view:r,metric:i,half:o}){if(i===`wait_histogram`)return d(g,{view:r,half:o});let{title:s,definition:l}=r.column(i)
,u=Object.entries(r.data.total.breakdowns[i]??{})
,h=p(u.map(([,e])=>e))
;u.sort(([e,t],[n,r])=>i===`survey_scores`&&Number(n)-Number(e)||r-t);
let _=u.map(([e,n])=>{let a=(f[i]??t)(e)
;return{key:e,name:a,cells:[r.part(i,e,a),m(n,h)]}})
,v=[{key:i,title:e(r.kind(i)===`duration`?`table.duration`:`table.count`)},{key:`share`,title:e(`table.share`)}]
,y=i===`dispositions`&&c(u.map(([e])=>e))
;return d(n,{title:s,definition:l,half:o,children:[_.length?d(a,{label:s,name:e(`part.${i}`),columns:v,rows:_,bars:!0}):d(`p`,{children:e(`table.empty`)}),i===`bot_results`&&d(`p`,{class:`soft small-text`,children:e(`bots.all`)}),y&&d(`p`,{class:`soft small-text`,children:e(`table.noDispositions`)})]})}
function g({view:t,half:n}){let{key:r,title:a,definition:o}=t.column(`wait_histogram`)
,s=e=>l(Number(e)*1e3,`duration`)
,c=[...i,`longer`].map((e,n)=>{let[r,a]=[i[n-1],i[n]]
,o=a?`≤`:`>`
,c=Number(a??r)
,l=`${o}${c<120?`${c}s`:`${c/60}m`}`
,u=r&&a?`${s(r)} – ${s(a)}`:`${o} ${s(a??r)}`
;return{name:u,tick:l,cell:t.part(`wait_histogram`,e,u)}})
,f=c.map(({cell:e})=>e.value??0)
,h=f.map((e,t)=>m(p(f.slice(0,t+1)),p(f)))
;return d(u,{half:n,title:a,definition:o,axis:e(`part.wait_histogram`),slots:c,kind:`count`,strides:[1],labelWidth:37,series:[{key:r,title:e(`metric.answered`),mark:`bar`,color:`first`,cells:c.map(({cell:e})=>e)},{key:`cumulative`,title:e(`chart.cumulative`),mark:`none`,color:``,cells:h}]})}
export{h as Breakdown};