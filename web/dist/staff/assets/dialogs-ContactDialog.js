import{Cr as e,En as t,Tt as n,ft as r,tr as i,vt as a,wt as o,xt as s,zr as c}from"./shared.js";import{a as l,d as u,n as d,u as f}from"./contacts.js";import{i as p,n as m}from"./labels.js";function h({summary:o,conversation:l,actions:u,onOpen:d,onClose:h}){let{busy:v,error:y,run:b}=r()
,x=async e=>{await b(()=>f(e,o.contact_id))&&h()
}
;return t(s,{label:m(o),class:`form-dialog contact-dialog`,onClose:h,children:[i.value?t(g,{id:o.contact_id,actions:u,onOpen:d}):t(_,{summary:o,actions:u}),t(`div`,{class:`contact-section`,children:[t(a,{text:y.value}),t(`div`,{class:`row actions`,children:[t(n,{onClick:h,children:e(`form.close`)}),l&&t(n,{disabled:v.value,onClick:()=>void x(l.session),children:t(`span`,{class:`cut`,children:p(`link.named`,{name:c(l.name)})})})]})]})]})}
function g({id:e,actions:n,onOpen:r}){return t(d,{contact:u(e),actions:n,onOpen:r})}
function _({summary:e,actions:n}){let r=m(e)
;return t(`section`,{class:`contact-section`,children:[t(`div`,{class:`row who`,children:[t(o,{name:r,class:`big`}),t(`div`,{class:`grow`,children:[t(`h2`,{dir:`auto`,children:r}),t(`p`,{class:`small-text soft`,children:e.names.slice(1).map(c).join(`, `)})]})]}),t(`div`,{class:`contact-actions`,children:n}),t(`dl`,{class:`facts`,children:t(l,{identifiers:e.identifiers})}),t(`p`,{class:`small-text soft`,children:p(`summaryOnly`)})]})}
export{h as ContactDialog};