import{En as e,pt as t}from"./shared.js";import{N as n,S as r,_ as i,x as a}from"./words.js";import{a as o,o as s}from"./Link.js";import{h as c,t as l}from"./Fields.js";function u(e){let a=o()
;return t(()=>a.find(e)&&!a.find(e)?.base?r(e):n(e),`${e.section} ${e.name}`,i.value)}
function d(e,t){let{outcome:n,entries:r=[]}=e.check.value??{}
,i=e.find(t)?r.findIndex(e=>s(e,t)):-1
,a=(e=[])=>e.filter(({edit:e})=>e===i)
;return{errors:a(e.errors.value),warnings:a(n?.warnings)}}
function f({stored:t,only:n,...r}){let i=o()
,{section:s,name:u}=t
,f=i.find(t)
,{base:p}=f??t
,m=f?f.values:p
;return m?e(c.Provider,{value:{section:s,name:u,values:m,isNew:!p,...d(i,t),...r},children:e(`fieldset`,{class:`admin-form`,disabled:i.applying.value!==`no`,children:e(l,{schema:a(s),path:[],value:m,base:p,only:n,onChange:e=>i.put(t,e)})})}):null}
export{d as n,u as r,f as t};