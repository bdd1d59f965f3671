import{D as e,T as o,a,c,d,h,l,n,s,u}from"./figures.js";import{t}from"./Chart.js";import{yn as i}from"./shared.js";var f={action_outcomes:c,bot_lookups:s,bot_results:u}
,p=e=>e.reduce((e,o)=>e+o,0)
;function m(e,a){let c=a?e/a:null
;return{value:c,text:o(c,`ratio`)}}
function r({view:o,metric:c,half:h}){if(c===`wait_histogram`)return i(g,{view:o,half:h});let{title:s,definition:u}=o.column(c)
,t=Object.entries(o.data.total.breakdowns[c]??{})
,r=p(t.map(([,e])=>e))
;t.sort(([e,o],[a,d])=>c===`survey_scores`&&Number(a)-Number(e)||d-o);
let _=t.map(([e,a])=>{let d=(f[c]??l)(e)
;return{key:e,name:d,cells:[o.partCell(c,e,d),m(a,r)]}})
,v=[{key:c,title:e(o.kind(c)===`duration`?`table.duration`:`table.count`)},{key:`share`,title:e(`table.share`)}]
,y=c===`dispositions`&&d(t.map(([e])=>e))
;return i(a,{title:s,definition:u,half:h,children:[_.length?i(n,{label:s,name:e(`part.${c}`),columns:v,rows:_,bars:!0}):i(`p`,{children:e(`table.empty`)}),c===`bot_results`&&i(`p`,{class:`soft small-text`,children:e(`bots.all`)}),y&&i(`p`,{class:`soft small-text`,children:e(`table.noDispositions`)})]})}
function g({view:a,half:c}){let{key:d,title:l,definition:n}=a.column(`wait_histogram`)
,s=e=>o(Number(e)*1e3,`duration`)
,u=[...h,`longer`].map((e,o)=>{let[c,d]=[h[o-1],h[o]]
,l=d?`≤`:`>`
,n=Number(d??c)
,u=`${l}${n<120?`${n}s`:`${n/60}m`}`
,t=c&&d?`${s(c)} – ${s(d)}`:`${l} ${s(d??c)}`
;return{name:t,tick:u,cell:a.partCell(`wait_histogram`,e,t)}})
,f=u.map(({cell:e})=>e.value??0)
,r=f.map((e,o)=>m(p(f.slice(0,o+1)),p(f)))
;return i(t,{half:c,title:l,definition:n,axis:e(`part.wait_histogram`),slots:u,kind:`count`,strides:[1],labelWidth:37,series:[{key:d,title:e(`metric.answered`),mark:`bar`,color:`first`,cells:u.map(({cell:e})=>e)},{key:`cumulative`,title:e(`chart.cumulative`),mark:`none`,color:``,cells:r}]})}
export{r as Breakdown};