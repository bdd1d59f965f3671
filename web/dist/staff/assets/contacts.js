const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./dialogs-ContactDialog.js`,`./shared.js`,`./shared.css`,`./labels.js`,`./dialogs-EditDialog.js`,`./dialogs-FindDialog.js`,`./dialogs-MergeDialog.js`]))=>i.map(i=>d[i])
;import{$n as u,Br as b,Cn as oe,D,Dr as i,Er as a,Fn as o,G,Ir as c,Jn as l,Jt as e,Kn as d,Lt as f,Mt as p,On as m,Or as h,Pr as g,Rt as _,Vn as v,Vt as y,Wt as t,Xn as x,Xr as S,Zr as C,_t as ee,at as w,br as T,dr as E,dt as F,ei as O,gn as te,hn as k,hr as A,it as j,nt as M,or as ne,pn as re,qr as ie,rt as N,ti as P,tn,tt as n,ur as r,vt as z,xn as L,yn as R}from"./shared.js";import{I,L as se,n as ce,t as le}from"./talk.js";import{i as B,n as V,r as H,t as ue}from"./labels.js";import{ot,st}from"./channels.js";var tt=n(async()=>(await g(async()=>{let{ContactDialog:e}=await import(`./dialogs-ContactDialog.js`)
;return{ContactDialog:e}},__vite__mapDeps([0,1,2,3]),import.meta.url)).ContactDialog)
,nt=n(async()=>(await g(async()=>{let{EditDialog:e}=await import(`./dialogs-EditDialog.js`)
;return{EditDialog:e}},__vite__mapDeps([4,1,2,3]),import.meta.url)).EditDialog)
,rt=n(async()=>(await g(async()=>{let{FindDialog:e}=await import(`./dialogs-FindDialog.js`)
;return{FindDialog:e}},__vite__mapDeps([5,1,2,3]),import.meta.url)).FindDialog)
,it=n(async()=>(await g(async()=>{let{MergeDialog:e}=await import(`./dialogs-MergeDialog.js`)
;return{MergeDialog:e}},__vite__mapDeps([6,1,2,3]),import.meta.url)).MergeDialog)
,at=25
,de=class{constructor(e,t=``){this.mayOpen=!0,this.requestedId=e,this.through=t;
let n={path:{contact:e},query:{through:t}}
;this.profile=new M(()=>v(`GET /v1/contacts/{contact}`,n)),this.history=new M(()=>this.readHistory(e,``)),this.notes=new M(()=>v(`GET /v1/contacts/{contact}/notes`,n))
}
get id(){return this.profile.data.peek()?.contact_id??this.requestedId}
async load(){this.mayOpen?await Promise.all([this.profile.load(),this.history.load(),this.notes.load()]):this.history.data.peek()||await this.history.load()
}
cancel(){for(let e
 of[this.profile,this.history,this.notes])e.cancel()
}
async loadOlder(){let e=this.history.data.peek()
;if(!e?.cursor)return;let t=await this.readHistory(this.id,e.cursor)
;this.history.data.peek()===e&&(this.history.data.value={...t,entries:[...e.entries,...t.entries]})
}
async edit(e){let t={"If-Match":`"${this.profile.data.peek()?.version??0}"`}
;try{await x(`PATCH /v1/contacts/{contact}`,{...this.target(),header:t,body:{id:A(),...e}})
}finally{await this.profile.load()
}}
async changeTags({add:e=[],remove:t=[]}){let n=()=>this.edit({add_tags:e,remove_tags:t})
;await n().catch(e=>e instanceof E&&e.status===412?n():Promise.reject(e))
}
async addNote(e){await x(`POST /v1/contacts/{contact}/notes`,{...this.target(),body:{id:A(),text:e}}),await this.notes.load()
}
async deleteNote(e){let{path:t,query:n}=this.target()
;await x(`DELETE /v1/contacts/{contact}/notes/{note}`,{path:{...t,note:e},query:n}),await this.notes.load()
}
async merge(e,t,n){let r={...this.target(),path:{contact:e}}
;await x(`POST /v1/contacts/{contact}/merge`,{...r,body:{id:A(),from:t,values:n}}),await this.load()
}
async split(e){await x(`POST /v1/contacts/{contact}/split`,{...this.target(),body:{id:A(),member:e}}),await this.load()
}
target(){return{path:{contact:this.id},query:{through:this.through}}}
readHistory(e,t){let n={cursor:t,limit:at}
,r={...n,through:this.through}
,i=async()=>{let{records:t,cursor:r}=await v(`GET /v1/records`,{query:{...n,contact_id:e}})
;return{cursor:r,entries:t.map(e=>({at:e.started,record:e}))}}
;return this.mayOpen?v(`GET /v1/contacts/{contact}/history`,{path:{contact:e},query:r}).catch(e=>{if(!(e instanceof E)||e.retryable||!this.through)throw e;return i()}):i()}
}
;function et(e,t=``,n=null,r=!0){let i=ie(()=>new de(e,t),[e,t])
;return O(()=>(i.mayOpen=r,i.load(),()=>i.cancel()),[i,n,r]),i}
async function U(e,t){await x(`POST /v1/sessions/{session}/identify`,{path:{session:e},body:{id:A(),contact_id:t}})
}
var ct=[`holds`,`export`,`erasure`]
;function W({of:e}){if(!d.value)return null;let{href:t,target:n}=G(`inbox`,`admin`)
;return R(D,{label:B(`privacy.menu`),icon:k,showsLabel:!0,children:ct.map(r=>R(z,{bare:!0,onClick:()=>open(`${t}?${new URLSearchParams({page:`privacy`,tab:r,...e})}`,n),children:B(`privacy.${r}`)},r))})}
var lt=(e,t={})=>({...e.conversation_attributes,...t,...e.attributes})
;function s(e,t,n){let r=e===`mail`?`email`:e
,i=t.replace(`(0)`,``).replace(/\D/g,``).replace(/^0+/,``)
,a=t.trim().normalize(`NFKC`).toLowerCase()
;return n.some(e=>e.kind===r&&(r===`phone`?i.length>5&&e.value.endsWith(i):e.value===a))}
function ut(e,t){return Object.entries(e).flatMap(([e,n])=>{let r=Object.hasOwn(t,e)?t[e]:void 0
;return r===void 0||r===n?[]:[{key:e,values:[n,r]}]})}
function dt(e,t){let n=new Map(t.map(({key:e,value:t})=>[e.trim(),t.trim()]).filter(([e,t])=>e&&t))
;return{set:Object.fromEntries([...n].filter(([t,n])=>e[t]!==n)),remove:Object.keys(e).filter(e=>!n.has(e))}}
var K=({record:e})=>e!==void 0&&e.ended===null
;function en(e,t=``){let n=e.filter(({record:e})=>e?.session!==t)
;return[...n.filter(K),...n.filter(e=>!K(e))]}
var ae=/^(system\.(knowledge|forwarded_to|asked_by|spam_suspected|continues|returned_wait|was_(spam|answered|late))|staff\.email_cc)$/
;function q({label:e,children:t}){return R(`div`,{children:[R(`dt`,{children:e}),R(`dd`,{children:t})]})}
function J({name:e,value:t}){return e===`system.deferred`||ae.test(e)?null:R(`div`,{children:[R(`dt`,{children:H(e)}),R(`dd`,{class:e===`system.summary`?``:`cut`,dir:`auto`,title:t,children:/(^|\.)language$/.test(e)?i(t):R(I,{text:t})})]})}
function Y({identifiers:e}){let t=e.filter(({kind:e})=>e===`email`).map(({value:e})=>e)
,n=e.filter(({kind:e,value:n})=>e!==`channel`||!t.includes(n))
;return R(P,{children:n.map(({kind:e,value:t,scope:n,verified:r})=>R(q,{label:H(e),children:R(`span`,{class:`row`,children:[R(`span`,{class:`cut grow`,dir:`auto`,title:n?`${t} (${n})`:t,children:t}),R(nn,{verified:r})]})},`${e} ${n} ${t}`))})}
function nn({verified:e}){let t=B(e?`verified`:`unverified`)
;return R(`span`,{class:`row`,role:`img`,"aria-label":t,title:t,children:e?R(k,{size:`small`,class:`proved`}):R(re,{size:`small`,class:`soft`})})}
var rn=4
;function an({contact:e,session:t,selected:n,onOpen:r}){let i=b(!1)
,{busy:a,error:o,run:G}=j()
,{entries:c=[],cursor:l=null}=e.history.data.value??{}
,u=en(c,t)
;if(u.length===0&&!l)return null;let d=i.value?u:u.slice(0,rn)
;return R(`section`,{class:`contact-section contact-history`,children:[R(`h2`,{children:[B(`history.title`),R(`span`,{class:`small-text soft`,children:l?`${u.length}+`:u.length})]}),R(`ul`,{class:`past`,children:d.map(e=>R(`li`,{children:[e.record&&R(on,{entry:e,record:e.record,selected:n,onOpen:r}),e.item&&R(cn,{at:e.at,item:e.item})]},e.record?.session??e.item?.item_id))}),(d.length<u.length||l)&&R(z,{bare:!0,small:!0,disabled:a.value,onClick:()=>{d.length===u.length&&G(()=>e.loadOlder()),i.value=!0
},children:B(`showMore`)}),R(F,{text:o.value})]})}
function on({entry:e,record:t,selected:n,onOpen:r}){let{session:i,service:a,disposition:G,last_agent:l,channel:u,subject:d}=t
,f=[d?c(d):o(a),G&&m(G),l&&L(l)].filter(Boolean).join(`, `)
;return R(`button`,{type:`button`,"aria-current":n===i?`true`:void 0,title:f,onClick:()=>r(t),children:[R(st,{channel:u,size:`small`}),R(`span`,{class:`cut`,children:[K(e)&&R(`b`,{children:[B(`history.open`),` `]}),!d&&R(ot,{channel:u,bare:!0}),` `,f]}),R(X,{at:e.at})]})}
var sn=new Map([[`call`,t],[`email`,e]])
;function cn({at:e,item:{kind:t,title:n,text:r,url:i}}){let a=b(!1)
,o=sn.get(t)??y
;return R(P,{children:[R(`button`,{type:`button`,"aria-expanded":a.value,onClick:()=>a.value=!a.value,children:[R(o,{size:`small`}),R(`span`,{class:`cut`,dir:`auto`,children:n}),R(X,{at:e})]}),a.value&&R(`p`,{class:`contact-item`,dir:`auto`,children:R(I,{text:[`${H(t)}: ${n}`,r,i].filter(Boolean).join(`
`)})})]})}
var X=({at:e})=>R(`time`,{dateTime:e,title:a(e),children:h(e)})
;function ln({session:e,revision:t}){let{data:n}=w(()=>v(`GET /v1/sessions/{session}/links`,{path:{session:e}}),e,t)
;return n.value?.links.length?R(`div`,{class:`contact-links`,children:[n.value.links.map(({name:e,title:t,url:n})=>R(`a`,{class:`button low`,href:n,target:`_blank`,rel:`noopener noreferrer`,children:[R(_,{size:`small`}),R(`span`,{class:`cut`,children:t})]},e)),!n.value.verified&&R(`p`,{class:`row small-text`,children:[R(te,{size:`small`}),B(`links.unverified`)]})]}):null}
var un=2
,dn=new r(`sessionStorage`,u.prefix)
;function Z({contact:e,session:t,readOnly:n}){let r=b(!1)
,i=t?`session.${t}`:`contact.${e.id}`
,a=ne(t?u:dn,`desk.${l.value?.agent}.${i}.draft.contact`)
,o=r.value||!!a.value
,G=b(!1)
,{busy:c,error:d,run:f}=j()
,p=e.notes.data.value?.notes
;if(!p||n&&p.length===0)return null;let m=G.value?p:p.slice(0,un)
,h=()=>{a.value=``,r.value=!1
}
;return R(`section`,{class:`contact-section contact-notes`,children:[R(`h2`,{children:[B(`notes.title`),!n&&!o&&R(z,{bare:!0,small:!0,icon:tn,"aria-label":B(`notes.addLong`),onClick:()=>r.value=!0,children:B(`notes.add`)})]}),o&&R(tr,{text:a,busy:c.value,onSave:async()=>{let t=a.value.trim()
;(!t||await f(()=>e.addNote(t)))&&h()
},onCancel:h}),R(F,{text:d.value}),m.map(t=>R(er,{note:t,onDelete:t.deletable&&!n?()=>void f(()=>e.deleteNote(t.note_id)):null},t.note_id)),m.length<p.length&&R(z,{bare:!0,small:!0,onClick:()=>G.value=!0,children:B(`showMore`)})]})}
function er({note:{text:e,author:t,at:n},onDelete:r}){let i=b(!1)
,a=t.startsWith(`agent:`)?L(t.slice(6)):t.replace(/^key:/,``)
;return R(`div`,{class:`saved-note`,children:[R(se,{text:e,markdown:!0}),R(`div`,{class:`row`,children:[R(`span`,{class:`small-text soft grow`,children:[a,`, `,h(n)]}),r&&R(z,{small:!0,...i.value?{}:{bare:!0,icon:p,iconLabel:B(`notes.delete`)},onClick:i.value?r:()=>i.value=!0,onBlur:()=>i.value=!1,children:i.value&&B(`notes.confirm`)})]})]})}
function tr({text:e,busy:t,onSave:n,onCancel:r}){let i=S(null)
;return C(()=>void(e.peek()||i.current?.focus()),[]),R(`form`,{class:`new-note`,onSubmit:e=>{e.preventDefault(),n()
},children:[R(`textarea`,{ref:i,class:`field`,rows:2,dir:`auto`,"aria-label":B(`notes.text`),value:e.value,onInput:({currentTarget:t})=>e.value=t.value}),R(`div`,{class:`row`,children:[R(z,{type:`submit`,small:!0,disabled:t,children:B(`save`)}),R(z,{bare:!0,small:!0,onClick:r,children:T(`form.cancel`)})]})]})}
function Q({title:e,contacts:t,action:n,onSelect:r,disabled:i}){return t.length===0?null:R(`section`,{class:`contact-section`,children:[R(`h2`,{children:e}),R(`ul`,{class:`contact-list`,"aria-label":e,children:t.map(e=>R(`li`,{class:`row`,children:[R(`div`,{class:`grow`,children:[R(`p`,{class:`cut`,dir:`auto`,children:V(e)}),R(`p`,{class:`cut small-text soft`,children:ue(e)})]}),r&&R(z,{small:!0,disabled:i,"aria-label":`${n}: ${V(e)}`,onClick:()=>r(e),children:n})]},e.contact_id))})]})}
function nr({contact:e,conversation:t,status:n,actions:r,sections:i,rareActions:a,readOnly:o=!1,selected:G,onOpen:c,children:l}){let u=b(null)
,{busy:d,error:p,run:m}=j()
,{value:h}=e.profile.data
,{value:g}=e.profile.problem
,_=h?.identifiers??[]
,v=h?lt(h,t?.attributes):t?.attributes??{}
,y=h?.attributes.name??t?.name??(h?V(h):``)
,x=Object.entries(v).filter(([e,n])=>(e!==`name`||n!==y)&&!t?.hidden?.includes(e)&&!s(e,n,_))
,S=g?.code===`not_allowed`&&g.details.field===`through`
,C=!h&&(S||!!t?.isOwnStart)
,w=h!==null&&!o
,T=e=>()=>u.value=e
;return R(P,{children:[R(`section`,{class:`contact-section contact-profile`,"data-contact":h?.contact_id,children:[R(`div`,{class:`row who`,children:[R(ee,{name:y,class:`big ${ce(y)}`}),R(`div`,{class:`grow`,children:[R(`h2`,{dir:`auto`,children:y}),n]}),w&&R(D,{label:B(`menu`),icon:f,children:[R(z,{bare:!0,onClick:T(`edit`),children:B(`edit.title`)}),R(z,{bare:!0,onClick:T(`find`),children:B(`merge.find`)}),t&&R(z,{bare:!0,onClick:T(`link`),children:B(`link.title`)})]})]}),R(`div`,{class:`contact-actions`,children:r}),R(`dl`,{class:`facts`,children:[R(Y,{identifiers:_}),x.map(([e,t])=>R(J,{name:e,value:t},e)),l]}),R(le,{creates:!0,label:B(`tags.title`),addLabel:B(`tags.add`),tags:h?.tags??[],available:oe(t?.unit),onChange:w?t=>void m(()=>e.changeTags(t)):void 0}),t&&R(ln,{session:t.session,revision:t.revision}),C&&!o&&R(`p`,{class:`small-text soft`,children:B(`notRouted`)}),R(F,{text:p.value||(g&&!o&&!C?N(g):``)})]}),i,R(Q,{title:B(`duplicates.title`),contacts:h?.duplicates??[],action:B(`merge.go`),onSelect:w?e=>u.value={merge:e}:null}),R(Q,{title:B(`members.title`),contacts:h?.members??[],action:B(`members.split`),disabled:d.value,onSelect:w?t=>void m(()=>e.split(t.contact_id)):null}),R(an,{contact:e,session:t?.session,selected:G,onOpen:c}),R(Z,{contact:e,session:t?.session,readOnly:o}),R(`div`,{class:`contact-actions rare`,children:[a,h&&R(W,{of:{contact:h.contact_id}})]}),R(rr,{contact:e,conversation:t,open:u.value,onChange:e=>u.value=e})]})}
function rr({contact:e,conversation:t,open:n,onChange:r}){let{value:i}=e.profile.data
,a=()=>r(null)
;if(!n||!i)return null;if(n===`edit`)return R(nt,{contact:e,profile:i,onClose:a});if(typeof n==`object`)return R(it,{contact:e,profile:i,other:n.merge,onClose:a});let o=async({contact_id:e})=>{t&&await U(t.session,e),t?.onLinked?.(e),a()
}
,G=n===`link`
;return R(rt,{title:B(G?`link.title`:`merge.find`),hint:G?B(`link.hint`):``,action:B(G?`link.go`:`merge.next`),except:i.contact_id,onSelect:G?o:async e=>r({merge:e}),onClose:a})}
var ir=250
,$={contacts:[],error:``,isDone:!1}
;function ar(e,t=null){let n=e.trim()
,r=b({q:``,...$})
;return O(()=>{if(n.length<2)return;let e=!0
,t=setTimeout(async()=>{let t=await v(`GET /v1/contacts`,{query:{q:n}}).then(({contacts:e})=>({contacts:e,error:``}),e=>({contacts:[],error:N(e)}))
;e&&(r.value={q:n,...t,isDone:!0})
},ir)
;return()=>{e=!1,clearTimeout(t)
}},[n,t]),r.value.q===n?r.value:$}
export{Y as a,s as c,et as d,tt as f,q as i,W as l,nr as n,dt as o,J as r,ut as s,ar as t,U as u};