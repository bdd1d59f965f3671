import{Dn as e,En as t,Ur as s,qr as o}from"./shared.js";import{c}from"./talk.js";import{a,r}from"./RunDetails.js";import{n}from"./runs.js";function i({model:i,event:l}){let u=o(!1)
,d=a(l,c(l,i))
,f=`${s(e(l.action))}: ${d}`
;if(l.step!==`ended`)return d?t(`p`,{class:`event`,children:f}):null;let p=u.value&&n(i.events.value).find(({proposed:e})=>e.seq===l.proposal)
;return t(`details`,{class:`events`,onToggle:({currentTarget:e})=>u.value=e.open,children:[t(`summary`,{children:f}),p&&t(r,{run:p})]})}
export{i as ActionLine};