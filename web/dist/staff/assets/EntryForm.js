import{En as e,pt as t}from"./shared.js";import{C as n,N as r,S as i,_ as a}from"./words.js";import{a as o,o as s}from"./Link.js";import{h as c,t as l}from"./Fields.js";function u(e){let i=o()
;return t(()=>i.find(e)&&!i.find(e)?.base?n(e):r(e),`${e.section} ${e.name}`,a.value)}
function d(e,t){let{outcome:n,entries:r=[]}=e.check.value??{}
,i=e.find(t)?r.findIndex(e=>s(e,t)):-1
,a=(e=[])=>e.filter(({edit:e})=>e===i)
;return{errors:a(e.errors.value),warnings:a(n?.warnings)}}
function f({stored:t,only:n,...r}){let a=o()
,{section:s,name:u}=t
,f=a.find(t)
,{base:p}=f??t
,m=f?f.values:p
;return m?e(c.Provider,{value:{section:s,name:u,values:m,isNew:!p,...d(a,t),...r},children:e(`fieldset`,{class:`admin-form`,disabled:a.applying.value!==`no`,children:e(l,{schema:i(s),path:[],value:m,base:p,only:n,onChange:e=>a.put(t,e)})})}):null}
export{d as n,u as r,f as t};