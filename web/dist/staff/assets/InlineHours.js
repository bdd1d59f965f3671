import{Xr as e,Yr as u,dt as n,it as l,tn as s,vt as d,yn as c}from"./shared.js";import{h,o}from"./Fields.js";import{r,t}from"./EntryForm.js";import{a}from"./Link.js";import{a as f}from"./words.js";import{t as p}from"./Fold.js";import{t as m}from"./Loaded.js";import{i,r as g}from"./NewEntry.js";import{t as _}from"./i18n2.js";function v({noneLabel:r=_(`hours.always`),...t}){let p=a()
,{name:m=``}=u(h)
,{error:v,run:b}=l(f)
,x=e(t.onChange)
;x.current=t.onChange;
let S=async()=>{let e=await i(p,`hours`,m)
;p.put(e,g()),x.current(e.name),document.getElementById(t.input.id??``)?.focus()
}
;return c(`div`,{class:`admin-rows`,children:[c(o,{...t,noneLabel:r}),t.value===void 0?c(d,{icon:s,onClick:()=>void b(S),children:_(`hours.new`)}):c(y,{name:String(t.value)}),c(n,{text:v.value})]})}
function y({name:e}){let u={section:`hours`,name:e}
,n=r(u)
;return c(p,{title:_(`hours.edit`),reveal:a().find(u)!==void 0,children:[c(`p`,{class:`soft`,children:_(`hours.shared`)}),c(m,{resource:n,children:e=>c(t,{stored:e})})]})}
export{v as t};