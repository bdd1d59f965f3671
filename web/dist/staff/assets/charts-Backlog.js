import{U as e,et as c,ti as s,yn as r}from"./shared.js";import{D as i,T as o,a,n}from"./figures.js";import{t}from"./Chart.js";var l=[[`queued`,`team`],[`inbox`,`open`],[`snoozed`,`snoozed`],[`follow_up`,`follow_up`]]
,u=e=>({value:e,text:o(e,`count`)})
;function d({view:o,backlog:{ages:d,total:f}}){let p=o.column(`backlog`)
,m=d.map(({from_hours:e},s)=>{let[r,i]=[e,d[s+1]?.from_hours].map(e=>e&&c(e*3600))
,o=i?r?`${r} – ${i}`:`< ${i}`:`≥ ${r}`
;return{name:o,tick:o}})
,h=l.map(([c,s])=>({key:c,name:i(`backlog.${c}`),cells:[{...u(f[c]),href:f[c]?e({view:s}):void 0}]}))
;return r(s,{children:[r(t,{half:!0,title:i(`backlog.ages`),axis:i(`part.wait_histogram`),slots:m,kind:`count`,strides:[1,2],series:[{...p,mark:`bar`,color:`first`,cells:d.map(({waiting:e})=>u(e))}]}),r(a,{half:!0,title:i(`backlog.places`),note:i(`backlog.now`),children:r(n,{label:i(`backlog.places`),name:i(`backlog.place`),columns:[p],rows:h,bars:!0})})]})}
export{d as Backlog};