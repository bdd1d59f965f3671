import{A as e,An as t,Bn as n,C as j,Cn as k,D,En as A,Et as M,Ft as O,Gn as l,Nn as u,T,Tt as f,Vn as p,_,b,ci as g,ii as m,oi as v,qr as y,ri as h,yt as x,zt as S}from"./shared.js";import{B,C,I,K as E,a,c,i,o,r,s,z}from"./work.js";var P=[1,4,24]
,F=100
,d=36e5
;function L({desk:e}){let{bulk:t}=e
,{value:n}=e.lists.listed
,k=new Set(t.selected.value)
,D=n.filter(({session:e})=>k.has(e))
;m(()=>{D.length<t.selected.peek().length&&(t.selected.value=D.map(({session:e})=>e))
},[n]);
let M=y(!1)
,O=async()=>{M.value=!0,await e.lists.readRest(),await new Promise(e=>setTimeout(e));
let n=z.value===`mine`&&!C(j.value)
,k=e.lists.listed.value.map(({session:e})=>e).filter(t=>n||!e.isActive(t))
;t.selected.value.length>0&&t.select(k,!0),M.value=!1
}
,[l,u]=v(null)
,T=async n=>{u(null),await t.run(l?.entries??D,z.peek()===`all`?s(n):n),e.lists.refresh()
}
;return A(g,{children:[D.length>0&&A(`div`,{class:`list-tools`,children:[A(`div`,{class:`row`,children:[A(`b`,{class:`grow`,children:B(`selected`,{count:D.length})}),A(f,{bare:!0,small:!0,onClick:O,children:B(`select.all`)}),A(f,{bare:!0,small:!0,icon:S,iconLabel:B(`select.none`),onClick:()=>t.clear()})]}),A(R,{entries:D,isBusy:t.isRunning||M.value,onRun:T,onOpen:e=>u({Dialog:e,entries:D})})]}),l&&A(l.Dialog,{entries:l.entries,onRun:T,onClose:()=>u(null)}),A(H,{bulk:t,onChange:()=>e.lists.refresh()})]})}
function R({entries:e,isBusy:n,onRun:j,onOpen:k}){let D=!n&&e.some(({status:e})=>e!==`closed`)
,M=!n&&e.some(({status:e})=>e!==`closed`&&e!==`follow_up`)
;return A(`div`,{class:`row`,role:`group`,"aria-label":B(`actions`),children:[A(f,{small:!0,disabled:!M,onClick:()=>j(c),children:B(`take`)}),A(f,{small:!0,disabled:!M,onClick:()=>k(N),children:B(`assign`)}),t().length>0&&A(f,{small:!0,disabled:!M,onClick:()=>k(w),children:B(`tag`)}),A(f,{small:!0,disabled:!D,onClick:()=>k(V),children:B(`close`)}),e.every(({inbox:e})=>e)&&A(f,{small:!0,disabled:!D,onClick:()=>j(o),children:B(`spam`)})]})}
function N({entries:e,onRun:t,onClose:n}){let j=y(``)
,k=b(j.value)
,O=I(u.value)
,l=D(O,j.value)
,f=u.value?.agents.find(e=>l&&`agent`in l.target&&e.agent===l.target.agent)
,p=e.filter(({inbox:e})=>!e)
,g=p.filter(({status:e})=>e!==`parked`).length
,m=y(0)
,v=f&&g>0?m.value:0
,h=f?_(f):``
;return A(x,{title:B(`assign.title`,{count:e.length}),action:B(`assign`),disabled:!l,onSubmit:()=>l&&t(i(l,v*d)),onClose:n,children:[A(T,{name:`target`,label:E(`transfer.to`),empty:k,choices:O,text:j.value,onText:e=>j.value=e}),f&&g>0&&A(M,{label:B(`assign.how`),value:String(v),choices:[0,...P].map(e=>({value:String(e),label:B(e?`assign.keep`:`assign.offer`,{count:e})})),onChange:({currentTarget:e})=>m.value=Number(e.value)}),v>0&&A(`p`,{class:`soft`,children:B(`assign.kept`)}),f&&g<p.length&&A(`p`,{class:`soft`,children:B(`assign.hint`)}),A(`p`,{class:`availability`,role:`status`,children:h||p.length>0&&(!f||g>0&&v===0)&&l?.warning})]})}
function w({entries:e,onRun:n,onClose:j}){return A(x,{title:B(`tag.title`,{count:e.length}),action:E(`tags.add`),onSubmit:e=>n(r(String(e.get(`tag`)))),onClose:j,children:A(M,{name:`tag`,label:B(`tag.name`),choices:t().map(e=>({value:e,label:l(e)}))})})}
function V({entries:e,onRun:t,onClose:j}){let k=e.filter(({status:e})=>e!==`follow_up`).map(({service:e})=>p(e)?.dispositions??[])
,D=[...new Set(k.flat())].filter(e=>k.every(t=>t.length===0||t.includes(e)))
;return A(x,{title:B(`close.title`,{count:e.length}),action:B(`close`),onSubmit:e=>t(a(String(e.get(`disposition`)??``))),onClose:j,children:[A(`p`,{children:B(`close.hint`)}),D.length>0&&A(M,{name:`disposition`,label:E(`finish.result`),emptyLabel:B(`close.none`),choices:D.map(e=>({value:e,label:n(e)}))})]})}
function H({bulk:t,onChange:n}){let j=h(null)
,[D,M]=[t.total.value,t.results.value]
,[l,u]=[M.filter(({isDone:e})=>e),M.filter(({isDone:e})=>!e)]
;return m(()=>{document.activeElement?.matches(`body, .list-tools button`)&&j.current?.focus()
},[M]),D===0?null:A(`section`,{ref:j,class:`bulk-results`,"aria-label":B(`results`),tabIndex:-1,children:[A(`div`,{class:`row`,children:[A(`b`,{class:`grow`,role:`status`,children:t.isRunning?B(`results.running`,{number:M.length+1,total:D}):B(`results.done`,{done:l.length,total:D})}),M.some(({isUndoable:e})=>e)&&A(f,{small:!0,onClick:()=>t.undo().then(n),children:B(`undo`)}),A(f,{bare:!0,small:!0,icon:S,iconLabel:B(`results.hide`),disabled:t.isRunning,onClick:()=>t.total.value=0})]}),A(`ul`,{children:[...u,...l.slice(0,F)].map(({entry:{session:t,nick:n},isDone:j,text:D})=>A(`li`,{class:j?``:`failed`,children:[A(j?O:k,{}),A(`span`,{children:[A(`bdi`,{children:e(n,t)}),`: `,D]})]},t))})]})}
export{L as BulkBar};