import{Ir as e,_t as t,br as f,dt as r,it as p,mt as l,qn as o,vt as s,yn as c}from"./shared.js";import{a,d,n,u}from"./contacts.js";import{i,n as m}from"./labels.js";function h({summary:t,conversation:a,actions:d,onOpen:n,onClose:h}){let{busy:v,error:y,run:b}=p()
,x=async e=>{await b(()=>u(e,t.contact_id))&&h()
}
;return c(l,{label:m(t),class:`form-dialog contact-dialog`,onClose:h,children:[o.value?c(g,{id:t.contact_id,actions:d,onOpen:n}):c(_,{summary:t,actions:d}),c(`div`,{class:`contact-section`,children:[c(r,{text:y.value}),c(`div`,{class:`row actions`,children:[c(s,{onClick:h,children:f(`form.close`)}),a&&c(s,{disabled:v.value,onClick:()=>void x(a.session),children:c(`span`,{class:`cut`,children:i(`link.named`,{name:e(a.name)})})})]})]})]})}
function g({id:e,actions:t,onOpen:f}){return c(n,{contact:d(e),actions:t,onOpen:f})}
function _({summary:f,actions:r}){let p=m(f)
;return c(`section`,{class:`contact-section`,children:[c(`div`,{class:`row who`,children:[c(t,{name:p,class:`big`}),c(`div`,{class:`grow`,children:[c(`h2`,{dir:`auto`,children:p}),c(`p`,{class:`small-text soft`,children:f.names.slice(1).map(e).join(`, `)})]})]}),c(`div`,{class:`contact-actions`,children:r}),c(`dl`,{class:`facts`,children:c(a,{identifiers:f.identifiers})}),c(`p`,{class:`small-text soft`,children:i(`summaryOnly`)})]})}
export{h as ContactDialog};