import{Bn as e,E as t,Et as n,Ft as r,Gn as i,Mn as a,O as o,On as s,P as c,Qr as l,Sn as u,Tn as d,Tt as f,Vn as p,Vr as m,Zr as h,ei as g,ni as _,w as v,x as y,yt as b,zt as x}from"./shared.js";import{D as S,a as C,b as w,h as T,i as E,n as D,o as O,r as k,s as A,v as j,x as M}from"./work.js";var N=[1,4,24]
,P=36e5
;function F({desk:e}){let{bulk:t}=e
,{value:n}=e.lists.listed
,r=n.filter(({session:e})=>t.selected.value.includes(e))
;l(()=>{r.length<t.selected.peek().length&&(t.selected.value=r.map(({session:e})=>e))
},[n]);
let i=n.map(({session:e})=>e).filter(t=>w.value===`mine`&&!T(v.value)||!e.isActive(t))
,[a,o]=g(null)
,s=async n=>{o(null),await t.run(a?.entries??r,w.peek()===`all`?O(n):n),e.lists.refresh()
}
;return d(_,{children:[r.length>0&&d(`div`,{class:`list-tools`,children:[d(`div`,{class:`row`,children:[d(`b`,{class:`grow`,children:M(`selected`,{count:r.length})}),d(f,{bare:!0,small:!0,onClick:()=>t.select(i,!0),children:M(`select.all`)}),d(f,{bare:!0,small:!0,icon:x,iconLabel:M(`select.none`),onClick:()=>t.clear()})]}),d(I,{entries:r,isBusy:t.isRunning,onRun:s,onOpen:e=>o({Dialog:e,entries:r})})]}),a&&d(a.Dialog,{entries:a.entries,onRun:s,onClose:()=>o(null)}),d(B,{bulk:t})]})}
function I({entries:e,isBusy:t,onRun:n,onOpen:r}){let i=!t&&e.some(({status:e})=>e!==`closed`)
,a=!t&&e.some(({status:e})=>e!==`closed`&&e!==`follow_up`)
;return d(`div`,{class:`row`,role:`group`,"aria-label":M(`actions`),children:[d(f,{small:!0,disabled:!a,onClick:()=>n(A),children:M(`take`)}),d(f,{small:!0,disabled:!a,onClick:()=>r(L),children:M(`assign`)}),s().length>0&&d(f,{small:!0,disabled:!a,onClick:()=>r(R),children:M(`tag`)}),d(f,{small:!0,disabled:!i,onClick:()=>r(z),children:M(`close`)}),e.every(({inbox:e})=>e)&&d(f,{small:!0,disabled:!i,onClick:()=>n(C),children:M(`spam`)})]})}
function L({entries:e,onRun:r,onClose:i}){let s=m(``)
,c=y(s.value)
,l=j(a.value)
,u=o(l,s.value)
,f=a.value?.agents.find(e=>u&&`agent`in u.target&&e.agent===u.target.agent)
,p=e.filter(({inbox:e})=>!e)
,h=p.filter(({status:e})=>e!==`parked`).length
,g=m(null)
,_=f?.state===`ready`&&f.load+h<=f.capacity
,v=f&&h>0?g.value??(_?0:4):0
;return d(b,{title:M(`assign.title`,{count:e.length}),action:M(`assign`),disabled:!u,onSubmit:()=>u&&r(k(u,v*P)),onClose:i,children:[d(t,{name:`target`,label:S(`transfer.to`),empty:c,choices:l,text:s.value,onText:e=>s.value=e}),f&&h>0&&d(n,{label:M(`assign.how`),value:String(v),choices:[0,...N].map(e=>({value:String(e),label:M(e?`assign.keep`:`assign.offer`,{count:e})})),onChange:({currentTarget:e})=>g.value=Number(e.value)}),v>0&&d(`p`,{class:`soft`,children:M(`assign.kept`)}),f&&h<p.length&&d(`p`,{class:`soft`,children:M(`assign.hint`)}),d(`p`,{class:`availability`,role:`status`,children:p.length>0&&(!f||h>0&&v===0)&&u?.warning})]})}
function R({entries:e,onRun:t,onClose:r}){return d(b,{title:M(`tag.title`,{count:e.length}),action:S(`tags.add`),onSubmit:e=>t(D(String(e.get(`tag`)))),onClose:r,children:d(n,{name:`tag`,label:M(`tag.name`),choices:s().map(e=>({value:e,label:i(e)}))})})}
function z({entries:t,onRun:r,onClose:i}){let a=t.filter(({status:e})=>e!==`follow_up`).map(({service:e})=>p(e)?.dispositions??[])
,o=[...new Set(a.flat())].filter(e=>a.every(t=>t.length===0||t.includes(e)))
;return d(b,{title:M(`close.title`,{count:t.length}),action:M(`close`),onSubmit:e=>r(E(String(e.get(`disposition`)??``))),onClose:i,children:[d(`p`,{children:M(`close.hint`)}),o.length>0&&d(n,{name:`disposition`,label:S(`finish.result`),emptyLabel:M(`close.none`),choices:o.map(t=>({value:t,label:e(t)}))})]})}
function B({bulk:e}){let t=h(null)
,[n,i]=[e.total.value,e.results.value]
,[a,o]=[i.filter(({isDone:e})=>e),i.filter(({isDone:e})=>!e)]
;return l(()=>{document.activeElement?.matches(`body, .list-tools button`)&&t.current?.focus()
},[i]),n===0?null:d(`section`,{ref:t,class:`bulk-results`,"aria-label":M(`results`),tabIndex:-1,children:[d(`div`,{class:`row`,children:[d(`b`,{class:`grow`,role:`status`,children:e.isRunning?M(`results.running`,{number:i.length+1,total:n}):M(`results.done`,{done:a.length,total:n})}),d(f,{bare:!0,small:!0,icon:x,iconLabel:M(`results.hide`),disabled:e.isRunning,onClick:()=>e.total.value=0})]}),d(`ul`,{children:[...o,...a].map(({entry:{session:e,nick:t},isDone:n,text:i})=>d(`li`,{class:n?``:`failed`,children:[d(n?r:u,{}),d(`span`,{children:[d(`bdi`,{children:c(t,e)}),`: `,i]})]},e))})]})}
export{F as BulkBar};