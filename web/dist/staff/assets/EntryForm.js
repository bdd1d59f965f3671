import{at as e,yn as l}from"./shared.js";import{C as n,N as r,S as i,_ as s}from"./words.js";import{a,o}from"./Link.js";import{h as c,t}from"./Fields.js";function u(l){let i=a()
;return e(()=>i.find(l)&&!i.find(l)?.base?n(l):r(l),`${l.section} ${l.name}`,s.value)}
function d(e,l){let{outcome:n,entries:r=[]}=e.check.value??{}
,i=e.find(l)?r.findIndex(e=>o(e,l)):-1
,s=(e=[])=>e.filter(({edit:e})=>e===i)
;return{errors:s(e.errors.value),warnings:s(n?.warnings)}}
function f({stored:e,only:n,...r}){let s=a()
,{section:o,name:u}=e
,f=s.find(e)
,{base:p}=f??e
,m=f?f.values:p
;return m?l(c.Provider,{value:{section:o,name:u,values:m,isNew:!p,...d(s,e),...r},children:l(`fieldset`,{class:`admin-form`,disabled:s.applying.value!==`no`,children:l(t,{schema:i(o),path:[],value:m,base:p,only:n,onChange:l=>s.put(e,l)})})}):null}
export{d as n,u as r,f as t};