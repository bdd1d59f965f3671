import{at as e,yn as l}from"./shared.js";import{C as n,M as r,S as i,_ as o}from"./words.js";import{a,s}from"./Link.js";import{h as c,t}from"./Fields.js";function u(l){let i=a()
;return e(()=>i.find(l)&&!i.find(l)?.base?n(l):r(l),`${l.section} ${l.name}`,o.value)}
function d(e,l){let{outcome:n,entries:r=[]}=e.lastCheck.value??{}
,i=e.find(l)?r.findIndex(e=>s(e,l)):-1
,o=(e=[])=>e.filter(({edit:e})=>e===i)
;return{errors:o(e.errors.value),warnings:o(n?.warnings)}}
function f({stored:e,only:n,...r}){let o=a()
,{section:s,name:u}=e
,f=o.find(e)
,{base:p}=f??e
,m=f?f.values:p
;return m?l(c.Provider,{value:{section:s,name:u,values:m,isNew:!p,...d(o,e),...r},children:l(`fieldset`,{class:`admin-form`,disabled:o.applying.value!==`no`,children:l(t,{schema:i(s),path:[],value:m,base:p,only:n,onChange:l=>o.put(e,l)})})}):null}
export{d as n,u as r,f as t};