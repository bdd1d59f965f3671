import{Dn as e,En as t,Ur as n,qr as r}from"./shared.js";import{c as i}from"./talk.js";import{a,r as o}from"./RunDetails.js";import{i as s}from"./Values.js";function c({model:c,event:l}){let u=r(!1)
,d=a(l,i(l,c))
,f=`${n(e(l.action))}: ${d}`
;if(l.step!==`ended`)return d?t(`p`,{class:`event`,children:f}):null;let p=u.value&&s(c.events.value).find(({proposed:e})=>e.seq===l.proposal)
;return t(`details`,{class:`events`,onToggle:({currentTarget:e})=>u.value=e.open,children:[t(`summary`,{children:f}),p&&t(o,{run:p})]})}
export{c as ActionLine};