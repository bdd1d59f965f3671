import{Ct as e,Lt as t,Vr as n,Zr as r,_t as i,on as a,ut as o,wn as s}from"./shared.js";import{i as c,r as l}from"./labels.js";import{c as u,o as d}from"./contacts.js";var f=[`email`,`phone`,`customer`]
,p=({key:e,value:t})=>({kind:e,value:t.trim()})
,m=(e,t)=>e.filter(e=>e.value.trim()&&!t.some(({key:t,value:n})=>t===e.key&&n===e.value)).map(p)
;function h({attributes:e,conversation_attributes:t,identifiers:n}){let r=new Map(Object.entries(t).filter(([e,t])=>!u(e,t,n)))
,i=new Map(Object.entries(e))
;return[...new Set([`name`,...i.keys(),...r.keys()])].map(e=>({key:e,value:i.get(e)??``,isStored:!0,inherited:r.get(e)}))}
function g({contact:e,profile:t,onClose:a}){let{current:l}=r(t)
,u=l.identifiers.filter(({kind:e})=>f.some(t=>t===e)).map(({kind:e,value:t})=>({key:e,value:t,isStored:!0}))
,p=n(u)
,g=n(h(l))
,{busy:v,error:y,run:b}=o()
,x=async()=>{let t={...d(l.attributes,g.value),add_identifiers:m(p.value,u),remove_identifiers:m(u,p.value)}
;(Object.values(t).every(e=>Object.keys(e).length===0)||await b(()=>e.edit(t)))&&a()
}
;return s(i,{title:c(`edit.title`),action:c(`save`),disabled:v.value,error:y.value,onSubmit:()=>void x(),onClose:a,children:[s(_,{kind:`attribute`,rows:g.value,onChange:e=>g.value=e}),s(_,{kind:`identifier`,rows:p.value,onChange:e=>p.value=e})]})}
function _({kind:n,rows:i,onChange:o}){let u=r(null)
,d=(e,t)=>o(i.map((n,r)=>r===e?{...n,...t}:n))
;return s(`fieldset`,{ref:u,class:`options`,children:[s(`legend`,{children:c(`edit.${n}s`)}),i.map((r,a)=>s(`div`,{class:`contact-row`,children:[s(v,{kind:n,row:r,onChange:e=>d(a,{key:e})}),s(`input`,{class:`field`,dir:`auto`,"aria-label":r.isStored?l(r.key):c(`edit.${n}Value`),value:r.value,placeholder:r.inherited,onInput:({currentTarget:e})=>d(a,{value:e.value})}),s(e,{bare:!0,small:!0,icon:t,iconLabel:c(`edit.remove`,{name:r.value||l(r.key)}),onClick:()=>o(i.filter(e=>e!==r))})]},a)),s(e,{bare:!0,small:!0,icon:a,onClick:()=>{o([...i,{key:n===`identifier`?f[0]:``,value:``}]),setTimeout(()=>u.current?.querySelector(`.contact-row:last-of-type .field`)?.focus())
},children:c(`edit.${n}Add`)})]})}
function v({kind:e,row:t,onChange:n}){if(t.isStored)return s(`span`,{class:`cut soft`,children:l(t.key)});let r={class:`field`,"aria-label":c(`edit.${e}Key`),value:t.key}
;return e===`attribute`?s(`input`,{...r,required:t.value!==``,onInput:({currentTarget:e})=>n(e.value)}):s(`select`,{...r,onChange:({currentTarget:e})=>n(e.value),children:f.map(e=>s(`option`,{value:e,children:l(e)},e))})}
export{g as EditDialog};