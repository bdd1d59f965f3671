import{Dn as e,En as t,Ur as n,qr as o}from"./shared.js";import{c}from"./talk.js";import{a,r}from"./RunDetails.js";import{i}from"./Values.js";function s({model:s,event:l}){let u=o(!1)
,d=a(l,c(l,s))
,f=`${n(e(l.action))}: ${d}`
;if(l.step!==`ended`)return d?t(`p`,{class:`event`,children:f}):null;let p=u.value&&i(s.events.value).find(({proposed:e})=>e.seq===l.proposal)
;return t(`details`,{class:`events`,onToggle:({currentTarget:e})=>u.value=e.open,children:[t(`summary`,{children:f}),p&&t(r,{run:p})]})}
export{s as ActionLine};