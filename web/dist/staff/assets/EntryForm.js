import{dt as e,wn as t}from"./shared.js";import{M as n,S as r,_ as i,x as a}from"./words.js";import{a as o,o as s}from"./Link.js";import{p as c,t as l}from"./Fields.js";function u(t){let a=o()
;return e(()=>a.find(t)&&!a.find(t)?.base?r(t):n(t),`${t.section} ${t.name}`,i.value)}
function d(e,t){let{outcome:n,entries:r=[]}=e.check.value??{}
,i=e.find(t)?r.findIndex(e=>s(e,t)):-1
,a=(e=[])=>e.filter(({edit:e})=>e===i)
;return{errors:a(e.errors.value),warnings:a(n?.warnings)}}
function f({stored:e,only:n,...r}){let i=o()
,{section:s,name:u}=e
,f=i.find(e)
,{base:p}=f??e
,m=f?f.values:p
;return m?t(c.Provider,{value:{section:s,name:u,values:m,isNew:!p,...d(i,e),...r},children:t(`fieldset`,{class:`admin-form`,disabled:i.applying.value!==`no`,children:t(l,{schema:a(s),path:[],value:m,base:p,only:n,onChange:t=>i.put(e,t)})})}):null}
export{d as n,u as r,f as t};