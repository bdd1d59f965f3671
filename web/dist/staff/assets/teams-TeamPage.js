import{Qr as e,dt as s,it as _,ti as f,yn as h}from"./shared.js";import{t}from"./EntryForm.js";import{t as o}from"./Languages.js";import{a,t as c}from"./Link.js";import{J as d,a as u,l,r}from"./words.js";import{t as p}from"./Loaded.js";import{t as m}from"./stored.js";import{i}from"./NewEntry.js";import{t as g}from"./InlineHours.js";import{n,r as v,t as y}from"./languages2.js";var b={hours:e=>h(g,{...e,noneLabel:v(`inherited`)})}
;function x({stored:e,values:s}){return h(f,{children:[h(S,{team:e.name,title:r({...e,values:s})}),h(t,{stored:e,controls:b})]})}
function S({team:f,title:t}){let r=a()
,g=e()
,{stored:b,rules:x,order:S}=m()
,{error:C,run:w}=_(u)
,T=y(x,f)
,[[E],D]=[T,l(`queue`,[`languages`])]
,O=async e=>{let s=await i(r,`rule`,`${f}-languages`)
;r.put(s,{title:v(`languages.rule`,{team:t}),order:S,when:`message`,languages:e,queue:f})
}
,k=e=>{if(!E)return void w(()=>O(e));let s=e.filter(e=>!n(T).includes(e))
;for(let _
 of T){let f=d(_.values.languages).filter(s=>e.includes(String(s)))
,h=_===E?[...f,...s]:f
;r.put(_,h.length>0?{..._.values,languages:h}:void 0)
}}
;return h(`div`,{class:`admin-fields`,children:h(`div`,{class:`admin-field`,role:`group`,"aria-labelledby":g,"aria-describedby":`${g}-notes`,children:[h(`span`,{class:`name`,id:g,children:D}),h(`div`,{children:[h(`div`,{class:`control`,children:h(p,{resource:b,children:()=>h(o,{codes:n(T),label:D,input:{},onChange:k})})}),h(s,{text:C.value}),h(`div`,{class:`admin-notes`,id:`${g}-notes`,children:h(`p`,{class:`soft`,children:[v(`languages.about`),` `,E&&h(c,{to:{section:`rule`,name:E.name},children:v(`languages.open`)})]})})]})]})})}
export{x as default};