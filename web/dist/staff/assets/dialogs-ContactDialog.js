import{Ar as e,En as t,Kr as n,Tt as r,ft as i,nr as a,vt as o,wt as s,xt as c}from"./shared.js";import{a as l,d as u,n as d,u as f}from"./contacts.js";import{i as p,n as m}from"./labels.js";function h({summary:s,conversation:l,actions:u,onOpen:d,onClose:h}){let{busy:v,error:y,run:b}=i()
,x=async e=>{await b(()=>f(e,s.contact_id))&&h()
}
;return t(c,{label:m(s),class:`form-dialog contact-dialog`,onClose:h,children:[a.value?t(g,{id:s.contact_id,actions:u,onOpen:d}):t(_,{summary:s,actions:u}),t(`div`,{class:`contact-section`,children:[t(o,{text:y.value}),t(`div`,{class:`row actions`,children:[t(r,{onClick:h,children:e(`form.close`)}),l&&t(r,{disabled:v.value,onClick:()=>void x(l.session),children:t(`span`,{class:`cut`,children:p(`link.named`,{name:n(l.name)})})})]})]})]})}
function g({id:e,actions:n,onOpen:r}){return t(d,{contact:u(e),actions:n,onOpen:r})}
function _({summary:e,actions:r}){let i=m(e)
;return t(`section`,{class:`contact-section`,children:[t(`div`,{class:`row who`,children:[t(s,{name:i,class:`big`}),t(`div`,{class:`grow`,children:[t(`h2`,{dir:`auto`,children:i}),t(`p`,{class:`small-text soft`,children:e.names.slice(1).map(n).join(`, `)})]})]}),t(`div`,{class:`contact-actions`,children:r}),t(`dl`,{class:`facts`,children:t(l,{identifiers:e.identifiers})}),t(`p`,{class:`small-text soft`,children:p(`summaryOnly`)})]})}
export{h as ContactDialog};