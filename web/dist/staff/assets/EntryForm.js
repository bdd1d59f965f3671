import{En as e,pt as l}from"./shared.js";import{C as n,N as r,S as i,_ as s}from"./words.js";import{a,o}from"./Link.js";import{h as c,t}from"./Fields.js";function u(e){let i=a()
;return l(()=>i.find(e)&&!i.find(e)?.base?n(e):r(e),`${e.section} ${e.name}`,s.value)}
function d(e,l){let{outcome:n,entries:r=[]}=e.check.value??{}
,i=e.find(l)?r.findIndex(e=>o(e,l)):-1
,s=(e=[])=>e.filter(({edit:e})=>e===i)
;return{errors:s(e.errors.value),warnings:s(n?.warnings)}}
function f({stored:l,only:n,...r}){let s=a()
,{section:o,name:u}=l
,f=s.find(l)
,{base:p}=f??l
,m=f?f.values:p
;return m?e(c.Provider,{value:{section:o,name:u,values:m,isNew:!p,...d(s,l),...r},children:e(`fieldset`,{class:`admin-form`,disabled:s.applying.value!==`no`,children:e(t,{schema:i(o),path:[],value:m,base:p,only:n,onChange:e=>s.put(l,e)})})}):null}
export{d as n,u as r,f as t};