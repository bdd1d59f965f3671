import{En as e,Gr as t,Tt as n,ft as r,kr as i,tr as a,vt as o,wt as s,xt as c}from"./shared.js";import{a as l,d as u,n as d,u as f}from"./contacts.js";import{i as p,n as m}from"./labels.js";function h({summary:s,conversation:l,actions:u,onOpen:d,onClose:h}){let{busy:v,error:y,run:b}=r()
,x=async e=>{await b(()=>f(e,s.contact_id))&&h()
}
;return e(c,{label:m(s),class:`form-dialog contact-dialog`,onClose:h,children:[a.value?e(g,{id:s.contact_id,actions:u,onOpen:d}):e(_,{summary:s,actions:u}),e(`div`,{class:`contact-section`,children:[e(o,{text:y.value}),e(`div`,{class:`row actions`,children:[e(n,{onClick:h,children:i(`form.close`)}),l&&e(n,{disabled:v.value,onClick:()=>void x(l.session),children:e(`span`,{class:`cut`,children:p(`link.named`,{name:t(l.name)})})})]})]})]})}
function g({id:t,actions:n,onOpen:r}){return e(d,{contact:u(t),actions:n,onOpen:r})}
function _({summary:n,actions:r}){let i=m(n)
;return e(`section`,{class:`contact-section`,children:[e(`div`,{class:`row who`,children:[e(s,{name:i,class:`big`}),e(`div`,{class:`grow`,children:[e(`h2`,{dir:`auto`,children:i}),e(`p`,{class:`small-text soft`,children:n.names.slice(1).map(t).join(`, `)})]})]}),e(`div`,{class:`contact-actions`,children:r}),e(`dl`,{class:`facts`,children:e(l,{identifiers:n.identifiers})}),e(`p`,{class:`small-text soft`,children:p(`summaryOnly`)})]})}
export{h as ContactDialog};