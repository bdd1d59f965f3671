import{Br as e,Mt as t,Xr as n,ft as l,it as u,tn as a,vt as d,yn as s}from"./shared.js";import{i,r}from"./labels.js";import{c,o}from"./contacts.js";var f=[`email`,`phone`,`customer`]
,p=({key:e,value:t})=>({kind:e,value:t.trim()})
,m=(e,t)=>e.filter(e=>e.value.trim()&&!t.some(({key:t,value:n})=>t===e.key&&n===e.value)).map(p)
;function h({attributes:e,conversation_attributes:t,identifiers:n}){let l=new Map(Object.entries(t).filter(([e,t])=>!c(e,t,n)))
,u=new Map(Object.entries(e))
;return[...new Set([`name`,...u.keys(),...l.keys()])].map(e=>({key:e,value:u.get(e)??``,isStored:!0,inherited:l.get(e)}))}
function g({contact:t,profile:a,onClose:d}){let{current:r}=n(a)
,c=r.identifiers.filter(({kind:e})=>f.some(t=>t===e)).map(({kind:e,value:t})=>({key:e,value:t,isStored:!0}))
,p=e(c)
,g=e(h(r))
,{busy:v,error:y,run:b}=u()
,x=async()=>{let e={...o(r.attributes,g.value),add_identifiers:m(p.value,c),remove_identifiers:m(c,p.value)}
;(Object.values(e).every(e=>Object.keys(e).length===0)||await b(()=>t.edit(e)))&&d()
}
;return s(l,{title:i(`edit.title`),action:i(`save`),disabled:v.value,error:y.value,onSubmit:()=>void x(),onClose:d,children:[s(_,{kind:`attribute`,rows:g.value,onChange:e=>g.value=e}),s(_,{kind:`identifier`,rows:p.value,onChange:e=>p.value=e})]})}
function _({kind:e,rows:l,onChange:u}){let c=n(null)
,o=(e,t)=>u(l.map((n,l)=>l===e?{...n,...t}:n))
;return s(`fieldset`,{ref:c,class:`options`,children:[s(`legend`,{children:i(`edit.${e}s`)}),l.map((n,a)=>s(`div`,{class:`contact-row`,children:[s(v,{kind:e,row:n,onChange:e=>o(a,{key:e})}),s(`input`,{class:`field`,dir:`auto`,"aria-label":n.isStored?r(n.key):i(`edit.${e}Value`),value:n.value,placeholder:n.inherited,onInput:({currentTarget:e})=>o(a,{value:e.value})}),s(d,{bare:!0,small:!0,icon:t,iconLabel:i(`edit.remove`,{name:n.value||r(n.key)}),onClick:()=>u(l.filter(e=>e!==n))})]},a)),s(d,{bare:!0,small:!0,icon:a,onClick:()=>{u([...l,{key:e===`identifier`?f[0]:``,value:``}]),setTimeout(()=>c.current?.querySelector(`.contact-row:last-of-type .field`)?.focus())
},children:i(`edit.${e}Add`)})]})}
function v({kind:e,row:t,onChange:n}){if(t.isStored)return s(`span`,{class:`cut soft`,children:r(t.key)});let l={class:`field`,"aria-label":i(`edit.${e}Key`),value:t.key}
;return e===`attribute`?s(`input`,{...l,required:t.value!==``,onInput:({currentTarget:e})=>n(e.value)}):s(`select`,{...l,onChange:({currentTarget:e})=>n(e.value),children:f.map(e=>s(`option`,{value:e,children:r(e)},e))})}
export{g as EditDialog};