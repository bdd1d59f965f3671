import{Br as e,Ir as c,bn as n,yn as o}from"./shared.js";import{l}from"./talk.js";import{a,r}from"./RunDetails.js";import{r as s,t}from"./runs.js";function i({model:i,event:u}){let d=e(!1)
,f=a(u,l(u,i))
,p=`${c(n(u.action))}: ${f}`
;if(u.step===`proposed`&&t(u))return null;if(u.step!==`ended`)return f?o(`p`,{class:`event`,children:p}):null;let m=d.value&&s(i.events.value).find(({proposed:e})=>e.seq===u.proposal)
;return o(`details`,{class:`events`,onToggle:({currentTarget:e})=>d.value=e.open,children:[o(`summary`,{children:p}),m&&o(r,{run:m})]})}
export{i as ActionLine};