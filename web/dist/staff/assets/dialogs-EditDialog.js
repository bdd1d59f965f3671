import{Ct as e,Gt as t,Mr as n,Sr as r,X as i,ln as a,lt as o,rt as s}from"./shared.js";import{i as c,r as l}from"./labels.js";import{c as u,o as d}from"./contacts.js";var f=[`email`,`phone`,`customer`]
,p=({key:e,value:t})=>({kind:e,value:t.trim()})
,m=(e,t)=>e.filter(e=>e.value.trim()&&!t.some(({key:t,value:n})=>t===e.key&&n===e.value)).map(p)
;function h({attributes:e,conversation_attributes:t,identifiers:n}){let r=new Map(Object.entries(t).filter(([e,t])=>!u(e,t,n)))
,i=new Map(Object.entries(e))
;return[...new Set([`name`,...i.keys(),...r.keys()])].map(e=>({key:e,value:i.get(e)??``,isStored:!0,inherited:r.get(e)}))}
function g({contact:e,profile:t,onClose:o}){let{current:l}=n(t)
,u=l.identifiers.filter(({kind:e})=>f.some(t=>t===e)).map(({kind:e,value:t})=>({key:e,value:t,isStored:!0}))
,p=r(u)
,g=r(h(l))
,{busy:v,error:y,run:b}=i()
,x=async()=>{let t={...d(l.attributes,g.value),add_identifiers:m(p.value,u),remove_identifiers:m(u,p.value)}
;(Object.values(t).every(e=>Object.keys(e).length===0)||await b(()=>e.edit(t)))&&o()
}
;return a(s,{title:c(`edit.title`),action:c(`save`),disabled:v.value,error:y.value,onSubmit:()=>void x(),onClose:o,children:[a(_,{kind:`attribute`,rows:g.value,onChange:e=>g.value=e}),a(_,{kind:`identifier`,rows:p.value,onChange:e=>p.value=e})]})}
function _({kind:r,rows:i,onChange:s}){let u=n(null)
,d=(e,t)=>s(i.map((n,r)=>r===e?{...n,...t}:n))
;return a(`fieldset`,{ref:u,class:`options`,children:[a(`legend`,{children:c(`edit.${r}s`)}),i.map((t,n)=>a(`div`,{class:`contact-row`,children:[a(v,{kind:r,row:t,onChange:e=>d(n,{key:e})}),a(`input`,{class:`field`,dir:`auto`,"aria-label":t.isStored?l(t.key):c(`edit.${r}Value`),value:t.value,placeholder:t.inherited,onInput:({currentTarget:e})=>d(n,{value:e.value})}),a(o,{bare:!0,small:!0,icon:e,iconLabel:c(`edit.remove`,{name:t.value||l(t.key)}),onClick:()=>s(i.filter(e=>e!==t))})]},n)),a(o,{bare:!0,small:!0,icon:t,onClick:()=>{s([...i,{key:r===`identifier`?f[0]:``,value:``}]),setTimeout(()=>u.current?.querySelector(`.contact-row:last-of-type .field`)?.focus())
},children:c(`edit.${r}Add`)})]})}
function v({kind:e,row:t,onChange:n}){if(t.isStored)return a(`span`,{class:`cut soft`,children:l(t.key)});let r={class:`field`,"aria-label":c(`edit.${e}Key`),value:t.key}
;return e===`attribute`?a(`input`,{...r,required:t.value!==``,onInput:({currentTarget:e})=>n(e.value)}):a(`select`,{...r,onChange:({currentTarget:e})=>n(e.value),children:f.map(e=>a(`option`,{value:e,children:l(e)},e))})}
export{g as EditDialog};