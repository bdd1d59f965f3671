import{Ct as e,E as t,En as n,Fr as r,Lr as i,Mr as a,Nr as o,Sn as s,Sr as c,b as l,dn as u,hn as d,ln as f,lt as p,on as m,rt as h,ut as g,xn as _,yt as v}from"./shared.js";import{i as y,n as b}from"./talk.js";import{D as x,_ as S,a as C,b as w,i as T,n as E,o as D,r as O,s as k,v as A,x as j}from"./work.js";var M=[1,4,24]
,N=36e5
;function P({desk:t}){let{bulk:n}=t
,{value:a}=t.lists.listed
,s=a.filter(({session:e})=>n.selected.value.includes(e))
;o(()=>{s.length<n.selected.peek().length&&(n.selected.value=s.map(({session:e})=>e))
},[a]);
let c=a.map(({session:e})=>e).filter(e=>w.value===`mine`&&!l.value.agent||!t.isActive(e))
,[u,d]=r(null)
,m=async e=>{d(null),await n.run(u?.entries??s,w.peek()===`all`?D(e):e),t.lists.refresh()
}
;return f(i,{children:[s.length>0&&f(`div`,{class:`list-tools`,children:[f(`div`,{class:`row`,children:[f(`b`,{class:`grow`,children:j(`selected`,{count:s.length})}),f(p,{bare:!0,small:!0,onClick:()=>n.select(c,!0),children:j(`select.all`)}),f(p,{bare:!0,small:!0,icon:e,iconLabel:j(`select.none`),onClick:()=>n.clear()})]}),f(F,{entries:s,isBusy:n.isRunning,onRun:m,onOpen:e=>d({Dialog:e,entries:s})})]}),u&&f(u.Dialog,{entries:u.entries,onRun:m,onClose:()=>d(null)}),f(z,{bulk:n})]})}
function F({entries:e,isBusy:t,onRun:n,onOpen:r}){let i=!t&&e.some(({status:e})=>e!==`closed`)
,a=!t&&e.some(({status:e})=>e!==`closed`&&e!==`follow_up`)
;return f(`div`,{class:`row`,role:`group`,"aria-label":j(`actions`),children:[f(p,{small:!0,disabled:!a,onClick:()=>n(k),children:j(`take`)}),f(p,{small:!0,disabled:!a,onClick:()=>r(I),children:j(`assign`)}),u().length>0&&f(p,{small:!0,disabled:!a,onClick:()=>r(L),children:j(`tag`)}),f(p,{small:!0,disabled:!i,onClick:()=>r(R),children:j(`close`)}),e.every(({inbox:e})=>e)&&f(p,{small:!0,disabled:!i,onClick:()=>n(C),children:j(`spam`)})]})}
function I({entries:e,onRun:t,onClose:n}){A();
let r=c(``)
,i=S(d.value)
,a=y(i,r.value)
,o=d.value?.agents.find(e=>a&&`agent`in a.target&&e.agent===a.target.agent)
,s=e.filter(({inbox:e})=>!e)
,l=s.filter(({status:e})=>e!==`parked`).length
,u=c(null)
,p=o?.state===`ready`&&o.load+l<=o.capacity
,m=o&&l>0?u.value??(p?0:4):0
;return f(h,{title:j(`assign.title`,{count:e.length}),action:j(`assign`),disabled:!a,onSubmit:()=>a&&t(O(a,m*N)),onClose:n,children:[f(b,{name:`target`,label:x(`transfer.to`),choices:i,text:r.value,onText:e=>r.value=e}),o&&l>0&&f(g,{label:j(`assign.how`),value:String(m),choices:[0,...M].map(e=>({value:String(e),label:j(e?`assign.keep`:`assign.offer`,{count:e})})),onChange:({currentTarget:e})=>u.value=Number(e.value)}),m>0&&f(`p`,{class:`soft`,children:j(`assign.kept`)}),o&&l<s.length&&f(`p`,{class:`soft`,children:j(`assign.hint`)}),f(`p`,{class:`availability`,role:`status`,children:s.length>0&&(!o||l>0&&m===0)&&a?.warning})]})}
function L({entries:e,onRun:t,onClose:r}){return f(h,{title:j(`tag.title`,{count:e.length}),action:x(`tags.add`),onSubmit:e=>t(E(String(e.get(`tag`)))),onClose:r,children:f(g,{name:`tag`,label:j(`tag.name`),choices:u().map(e=>({value:e,label:n(e)}))})})}
function R({entries:e,onRun:t,onClose:n}){let r=e.filter(({status:e})=>e!==`follow_up`).map(({service:e})=>s(e)?.dispositions??[])
,i=[...new Set(r.flat())].filter(e=>r.every(t=>t.length===0||t.includes(e)))
;return f(h,{title:j(`close.title`,{count:e.length}),action:j(`close`),onSubmit:e=>t(T(String(e.get(`disposition`)??``))),onClose:n,children:[f(`p`,{children:j(`close.hint`)}),i.length>0&&f(g,{name:`disposition`,label:x(`finish.result`),emptyLabel:j(`close.none`),choices:i.map(e=>({value:e,label:_(e)}))})]})}
function z({bulk:n}){let r=a(null)
,[i,s]=[n.total.value,n.results.value]
,[c,l]=[s.filter(({isDone:e})=>e),s.filter(({isDone:e})=>!e)]
;return o(()=>{document.activeElement?.matches(`body, .list-tools button`)&&r.current?.focus()
},[s]),i===0?null:f(`section`,{ref:r,class:`bulk-results`,"aria-label":j(`results`),tabIndex:-1,children:[f(`div`,{class:`row`,children:[f(`b`,{class:`grow`,role:`status`,children:n.isRunning?j(`results.running`,{number:s.length+1,total:i}):j(`results.done`,{done:c.length,total:i})}),f(p,{bare:!0,small:!0,icon:e,iconLabel:j(`results.hide`),disabled:n.isRunning,onClick:()=>n.total.value=0})]}),f(`ul`,{children:[...l,...c].map(({entry:{session:e,nick:n},isDone:r,text:i})=>f(`li`,{class:r?``:`failed`,children:[f(r?v:m,{}),f(`span`,{children:[f(`bdi`,{children:t(n,e)}),`: `,i]})]},e))})]})}
export{P as BulkBar};