import{Ir as e,Kn as t,_t as f,br as r,dt as p,it as l,mt as o,vt as s,yn as c}from"./shared.js";import{a,d,n,u}from"./contacts.js";import{i,n as m}from"./labels.js";function h({summary:f,conversation:a,actions:d,onOpen:n,onClose:h}){let{busy:v,error:y,run:b}=l()
,x=async e=>{await b(()=>u(e,f.contact_id))&&h()
}
;return c(o,{label:m(f),class:`form-dialog contact-dialog`,onClose:h,children:[t.value?c(g,{id:f.contact_id,actions:d,onOpen:n}):c(_,{summary:f,actions:d}),c(`div`,{class:`contact-section`,children:[c(p,{text:y.value}),c(`div`,{class:`row actions`,children:[c(s,{onClick:h,children:r(`form.close`)}),a&&c(s,{disabled:v.value,onClick:()=>void x(a.session),children:c(`span`,{class:`cut`,children:i(`link.named`,{name:e(a.name)})})})]})]})]})}
function g({id:e,actions:t,onOpen:f}){return c(n,{contact:d(e),actions:t,onOpen:f})}
function _({summary:t,actions:r}){let p=m(t)
;return c(`section`,{class:`contact-section`,children:[c(`div`,{class:`row who`,children:[c(f,{name:p,class:`big`}),c(`div`,{class:`grow`,children:[c(`h2`,{dir:`auto`,children:p}),c(`p`,{class:`small-text soft`,children:t.names.slice(1).map(e).join(`, `)})]})]}),c(`div`,{class:`contact-actions`,children:r}),c(`dl`,{class:`facts`,children:c(a,{identifiers:t.identifiers})}),c(`p`,{class:`small-text soft`,children:i(`summaryOnly`)})]})}
export{h as ContactDialog};