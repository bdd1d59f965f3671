const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./dialogs-ContactDialog.js`,`./shared.js`,`./shared.css`,`./labels.js`,`./dialogs-EditDialog.js`,`./dialogs-FindDialog.js`,`./dialogs-MergeDialog.js`]))=>i.map(i=>d[i])
;import{Cn as e,Dn as t,En as n,F as r,Fr as i,Gr as a,Gt as o,Hn as s,Ir as c,Jt as l,Ln as u,Lr as d,Sn as f,Tt as p,Ur as m,Wn as h,Wt as ee,Xn as g,Yr as _,Zt as v,ai as y,bn as b,br as x,cn as S,dt as C,er as w,et as T,ft as E,ir as D,kn as te,kr as ne,li as O,lt as k,ni as re,oi as ie,pt as ae,tn as oe,ui as A,ut as j,vt as M,wr as N,wt as se,zt as ce}from"./shared.js";import{O as P,k as le,t as ue}from"./talk.js";import{i as F,n as I,r as L,t as de}from"./labels.js";import{at as R,ot as z}from"./channels.js";var B=k(async()=>(await m(async()=>{let{ContactDialog:e}=await import(`./dialogs-ContactDialog.js`)
;return{ContactDialog:e}},__vite__mapDeps([0,1,2,3]),import.meta.url)).ContactDialog)
,V=k(async()=>(await m(async()=>{let{EditDialog:e}=await import(`./dialogs-EditDialog.js`)
;return{EditDialog:e}},__vite__mapDeps([4,1,2,3]),import.meta.url)).EditDialog)
,H=k(async()=>(await m(async()=>{let{FindDialog:e}=await import(`./dialogs-FindDialog.js`)
;return{FindDialog:e}},__vite__mapDeps([5,1,2,3]),import.meta.url)).FindDialog)
,et=k(async()=>(await m(async()=>{let{MergeDialog:e}=await import(`./dialogs-MergeDialog.js`)
;return{MergeDialog:e}},__vite__mapDeps([6,1,2,3]),import.meta.url)).MergeDialog)
,tt=25
,nt=class{constructor(e,t=``){this.requestedId=e,this.through=t;
let n={path:{contact:e},query:{through:t}}
;this.profile=new j(()=>g(`GET /v1/contacts/{contact}`,n)),this.history=new j(()=>this.readHistory(e,``)),this.notes=new j(()=>g(`GET /v1/contacts/{contact}/notes`,n))
}
get id(){return this.profile.data.peek()?.contact_id??this.requestedId}
async load(){await Promise.all([this.profile.load(),this.history.load(),this.notes.load()])
}
cancel(){for(let e
 of[this.profile,this.history,this.notes])e.cancel()
}
async loadOlder(){let e=this.history.data.peek()
;if(!e?.cursor)return;let t=await this.readHistory(this.id,e.cursor)
;this.history.data.peek()===e&&(this.history.data.value={...t,entries:[...e.entries,...t.entries]})
}
async edit(e){let t={"If-Match":`"${this.profile.data.peek()?.version??0}"`}
;try{await D(`PATCH /v1/contacts/{contact}`,{...this.target(),header:t,body:{id:N(),...e}})
}finally{await this.profile.load()
}}
async changeTags({add:e=[],remove:t=[]}){let n=()=>this.edit({add_tags:e,remove_tags:t})
;await n().catch(e=>e instanceof x&&e.status===412?n():Promise.reject(e))
}
async addNote(e){await D(`POST /v1/contacts/{contact}/notes`,{...this.target(),body:{id:N(),text:e}}),await this.notes.load()
}
async deleteNote(e){let{path:t,query:n}=this.target()
;await D(`DELETE /v1/contacts/{contact}/notes/{note}`,{path:{...t,note:e},query:n}),await this.notes.load()
}
async merge(e,t,n){let r={...this.target(),path:{contact:e}}
;await D(`POST /v1/contacts/{contact}/merge`,{...r,body:{id:N(),from:t,values:n}}),await this.load()
}
async split(e){await D(`POST /v1/contacts/{contact}/split`,{...this.target(),body:{id:N(),member:e}}),await this.load()
}
target(){return{path:{contact:this.id},query:{through:this.through}}}
readHistory(e,t){let n={cursor:t,limit:tt}
,r={...n,through:this.through}
;return g(`GET /v1/contacts/{contact}/history`,{path:{contact:e},query:r}).catch(async t=>{if(!(t instanceof x)||t.retryable||!this.through)throw t;let{records:r,cursor:i}=await g(`GET /v1/records`,{query:{...n,contact_id:e}})
;return{cursor:i,entries:r.map(e=>({at:e.started,record:e}))}})}
}
;function rt(e,t=``,n=null){let r=re(()=>new nt(e,t),[e,t])
;return O(()=>(r.load(),()=>r.cancel()),[r,n]),r}
async function U(e,t){await D(`POST /v1/sessions/{session}/identify`,{path:{session:e},body:{id:N(),contact_id:t}})
}
var it=[`holds`,`export`,`erasure`]
;function W({of:e}){if(!w.value||!u())return null;let{href:t,target:i}=T(`inbox`,`admin`)
;return n(r,{label:F(`privacy.menu`),icon:f,worded:!0,children:it.map(r=>n(p,{bare:!0,onClick:()=>open(`${t}?${new URLSearchParams({page:`privacy`,tab:r,...e})}`,i),children:F(`privacy.${r}`)},r))})}
var at=(e,t={})=>({...e.conversation_attributes,...t,...e.attributes})
;function G(e,t,n){let r=e===`mail`?`email`:e
,i=t.replace(`(0)`,``).replace(/\D/g,``).replace(/^0+/,``)
,a=t.trim().normalize(`NFKC`).toLowerCase()
;return n.some(e=>e.kind===r&&(r===`phone`?i.length>5&&e.value.endsWith(i):e.value===a))}
function ot(e,t){return Object.entries(e).flatMap(([e,n])=>{let r=Object.hasOwn(t,e)?t[e]:void 0
;return r===void 0||r===n?[]:[{key:e,values:[n,r]}]})}
function st(e,t){let n=new Map(t.map(({key:e,value:t})=>[e.trim(),t.trim()]).filter(([e,t])=>e&&t))
;return{set:Object.fromEntries([...n].filter(([t,n])=>e[t]!==n)),remove:Object.keys(e).filter(e=>!n.has(e))}}
var K=({record:e})=>e!==void 0&&e.ended===null
;function ct(e,t=``){let n=e.filter(({record:e})=>e?.session!==t)
;return[...n.filter(K),...n.filter(e=>!K(e))]}
var lt=/^(system\.(knowledge|forwarded_to|asked_by|spam_suspected|continues|was_(spam|answered|late))|staff\.email_cc)$/
;function q({label:e,children:t}){return n(`div`,{children:[n(`dt`,{children:e}),n(`dd`,{children:t})]})}
function J({name:e,value:t}){return e===`system.deferred`||lt.test(e)?null:n(`div`,{children:[n(`dt`,{children:L(e)}),n(`dd`,{class:e===`system.summary`?``:`cut`,dir:`auto`,title:t,children:/(^|\.)language$/.test(e)?c(t):n(P,{text:t})})]})}
function Y({identifiers:e}){let t=e.filter(({kind:e})=>e===`email`).map(({value:e})=>e)
,r=e.filter(({kind:e,value:n})=>e!==`channel`||!t.includes(n))
;return n(A,{children:r.map(({kind:e,value:t,scope:r,verified:i})=>n(q,{label:L(e),children:n(`span`,{class:`row`,children:[n(`span`,{class:`cut grow`,dir:`auto`,title:r?`${t} (${r})`:t,children:t}),n(ut,{verified:i})]})},`${e} ${r} ${t}`))})}
function ut({verified:e}){let t=F(e?`verified`:`unverified`)
;return n(`span`,{class:`row`,role:`img`,"aria-label":t,title:t,children:e?n(f,{size:`small`,class:`proved`}):n(b,{size:`small`,class:`soft`})})}
var dt=4
;function en({contact:e,session:t,selected:r,onOpen:i}){let a=_(!1)
,{busy:o,error:s,run:c}=E()
,{entries:l=[],cursor:u=null}=e.history.data.value??{}
,d=ct(l,t)
;if(d.length===0&&!u)return null;let f=a.value?d:d.slice(0,dt)
;return n(`section`,{class:`contact-section contact-history`,children:[n(`h2`,{children:[F(`history.title`),n(`span`,{class:`small-text soft`,children:u?`${d.length}+`:d.length})]}),n(`ul`,{class:`past`,children:f.map(e=>n(`li`,{children:[e.record&&n(tn,{entry:e,record:e.record,selected:r,onOpen:i}),e.item&&n(rn,{at:e.at,item:e.item})]},e.record?.session??e.item?.item_id))}),(f.length<d.length||u)&&n(p,{bare:!0,small:!0,disabled:o.value,onClick:()=>{f.length===d.length&&c(()=>e.loadOlder()),a.value=!0
},children:F(`showMore`)}),n(M,{text:s.value})]})}
function tn({entry:e,record:r,selected:i,onOpen:o}){let{session:c,service:l,disposition:u,last_agent:d,channel:f,subject:p}=r
,m=[p?a(p):h(l),u&&s(u),d&&t(d)].filter(Boolean).join(`, `)
;return n(`button`,{type:`button`,"aria-current":i===c?`true`:void 0,title:m,onClick:()=>o(r),children:[n(z,{channel:f,size:`small`}),n(`span`,{class:`cut`,children:[K(e)&&n(`b`,{children:[F(`history.open`),` `]}),!p&&n(R,{channel:f,bare:!0}),` `,m]}),n(X,{at:e.at})]})}
var nn=new Map([[`call`,v],[`email`,oe]])
;function rn({at:e,item:{kind:t,title:r,text:i,url:a}}){let o=_(!1)
,s=nn.get(t)??l
;return n(A,{children:[n(`button`,{type:`button`,"aria-expanded":o.value,onClick:()=>o.value=!o.value,children:[n(s,{size:`small`}),n(`span`,{class:`cut`,dir:`auto`,children:r}),n(X,{at:e})]}),o.value&&n(`p`,{class:`contact-item`,dir:`auto`,children:n(P,{text:[`${L(t)}: ${r}`,i,a].filter(Boolean).join(`
`)})})]})}
var X=({at:e})=>n(`time`,{dateTime:e,title:i(e),children:d(e)})
;function an({session:t,revision:r}){let{data:i}=ae(()=>g(`GET /v1/sessions/{session}/links`,{path:{session:t}}),t,r)
;return i.value?.links.length?n(`div`,{class:`contact-links`,children:[i.value.links.map(({name:e,title:t,url:r})=>n(`a`,{class:`button low`,href:r,target:`_blank`,rel:`noopener noreferrer`,children:[n(o,{size:`small`}),n(`span`,{class:`cut`,children:t})]},e)),!i.value.verified&&n(`p`,{class:`row small-text`,children:[n(e,{size:`small`}),F(`links.unverified`)]})]}):null}
var on=2
;function Z({contact:e,readOnly:t}){let r=_(!1)
,i=_(!1)
,{busy:a,error:o,run:s}=E()
,c=e.notes.data.value?.notes
;if(!c||t&&c.length===0)return null;let l=i.value?c:c.slice(0,on)
;return n(`section`,{class:`contact-section contact-notes`,children:[n(`h2`,{children:[F(`notes.title`),!t&&!r.value&&n(p,{bare:!0,small:!0,icon:S,"aria-label":F(`notes.addLong`),onClick:()=>r.value=!0,children:F(`notes.add`)})]}),r.value&&n(cn,{busy:a.value,onSave:async t=>{(!t||await s(()=>e.addNote(t)))&&(r.value=!1)
},onCancel:()=>r.value=!1}),n(M,{text:o.value}),l.map(r=>n(sn,{note:r,onDelete:r.deletable&&!t?()=>void s(()=>e.deleteNote(r.note_id)):null},r.note_id)),l.length<c.length&&n(p,{bare:!0,small:!0,onClick:()=>i.value=!0,children:F(`showMore`)})]})}
function sn({note:{text:e,author:r,at:i},onDelete:a}){let o=_(!1)
,s=r.startsWith(`agent:`)?t(r.slice(6)):r.replace(/^key:/,``)
;return n(`div`,{class:`saved-note`,children:[n(le,{text:e,markdown:!0}),n(`div`,{class:`row`,children:[n(`span`,{class:`small-text soft grow`,children:[s,`, `,d(i)]}),a&&n(p,{small:!0,...o.value?{}:{bare:!0,icon:ce,iconLabel:F(`notes.delete`)},onClick:o.value?a:()=>o.value=!0,onBlur:()=>o.value=!1,children:o.value&&F(`notes.confirm`)})]})]})}
function cn({busy:e,onSave:t,onCancel:r}){let i=y(null)
;return ie(()=>i.current?.focus(),[]),n(`form`,{class:`new-note`,onSubmit:e=>{e.preventDefault(),t(i.current?.value.trim()??``)
},children:[n(`textarea`,{ref:i,class:`field`,rows:2,dir:`auto`,"aria-label":F(`notes.text`)}),n(`div`,{class:`row`,children:[n(p,{type:`submit`,small:!0,disabled:e,children:F(`save`)}),n(p,{bare:!0,small:!0,onClick:r,children:ne(`form.cancel`)})]})]})}
function Q({title:e,contacts:t,action:r,onSelect:i,disabled:a}){return t.length===0?null:n(`section`,{class:`contact-section`,children:[n(`h2`,{children:e}),n(`ul`,{class:`contact-list`,"aria-label":e,children:t.map(e=>n(`li`,{class:`row`,children:[n(`div`,{class:`grow`,children:[n(`p`,{class:`cut`,dir:`auto`,children:I(e)}),n(`p`,{class:`cut small-text soft`,children:de(e)})]}),i&&n(p,{small:!0,disabled:a,"aria-label":`${r}: ${I(e)}`,onClick:()=>i(e),children:r})]},e.contact_id))})]})}
function ln({contact:e,conversation:t,status:i,actions:a,rareActions:o,readOnly:s=!1,selected:c,onOpen:l,children:u}){let d=_(null)
,{busy:f,error:m,run:h}=E()
,{value:g}=e.profile.data
,{value:v}=e.profile.problem
,y=g?.identifiers??[]
,b=g?at(g,t?.attributes):t?.attributes??{}
,x=g?.attributes.name??t?.name??(g?I(g):``)
,S=Object.entries(b).filter(([e,t])=>(e!==`name`||t!==x)&&!G(e,t,y))
,w=!g&&v?.code===`not_allowed`&&v.details.field===`through`
,T=g!==null&&!s
,D=e=>()=>d.value=e
;return n(A,{children:[n(`section`,{class:`contact-section contact-profile`,"data-contact":g?.contact_id,children:[n(`div`,{class:`row who`,children:[n(se,{name:x,class:`big`}),n(`div`,{class:`grow`,children:[n(`h2`,{dir:`auto`,children:x}),i]}),T&&n(r,{label:F(`menu`),icon:ee,children:[n(p,{bare:!0,onClick:D(`edit`),children:F(`edit.title`)}),n(p,{bare:!0,onClick:D(`find`),children:F(`merge.find`)}),t&&n(p,{bare:!0,onClick:D(`link`),children:F(`link.title`)})]})]}),n(`div`,{class:`contact-actions`,children:a}),n(`dl`,{class:`facts`,children:[n(Y,{identifiers:y}),S.map(([e,t])=>n(J,{name:e,value:t},e)),u]}),n(ue,{label:F(`tags.title`),addLabel:F(`tags.add`),tags:g?.tags??[],available:te(t?.unit),onChange:T?t=>void h(()=>e.changeTags(t)):void 0}),t&&n(an,{session:t.session,revision:t.revision}),n(`div`,{class:`contact-actions`,children:[o,g&&n(W,{of:{contact:g.contact_id}})]}),w&&!s&&n(`p`,{class:`small-text soft`,children:F(`notRouted`)}),n(M,{text:m.value||(v&&!s&&!w?C(v):``)})]}),n(Q,{title:F(`duplicates.title`),contacts:g?.duplicates??[],action:F(`merge.go`),onSelect:T?e=>d.value={merge:e}:null}),n(Q,{title:F(`members.title`),contacts:g?.members??[],action:F(`members.split`),disabled:f.value,onSelect:T?t=>void h(()=>e.split(t.contact_id)):null}),n(en,{contact:e,session:t?.session,selected:c,onOpen:l}),n(Z,{contact:e,readOnly:s}),n(un,{contact:e,conversation:t,open:d.value,onChange:e=>d.value=e})]})}
function un({contact:e,conversation:t,open:r,onChange:i}){let{value:a}=e.profile.data
,o=()=>i(null)
;if(!r||!a)return null;if(r===`edit`)return n(V,{contact:e,profile:a,onClose:o});if(typeof r==`object`)return n(et,{contact:e,profile:a,other:r.merge,onClose:o});let s=async({contact_id:e})=>{t&&await U(t.session,e),t?.onLinked?.(e),o()
}
,c=r===`link`
;return n(H,{title:F(c?`link.title`:`merge.find`),hint:c?F(`link.hint`):``,action:F(c?`link.go`:`merge.next`),except:a.contact_id,onSelect:c?s:async e=>i({merge:e}),onClose:o})}
var dn=250
,$={contacts:[],error:``,isDone:!1}
;function er(e,t=null){let n=e.trim()
,r=_({q:``,...$})
;return O(()=>{if(n.length<2)return;let e=!0
,t=setTimeout(async()=>{let t=await g(`GET /v1/contacts`,{query:{q:n}}).then(({contacts:e})=>({contacts:e,error:``}),e=>({contacts:[],error:C(e)}))
;e&&(r.value={q:n,...t,isDone:!0})
},dn)
;return()=>{e=!1,clearTimeout(t)
}},[n,t]),r.value.q===n?r.value:$}
export{Y as a,G as c,rt as d,B as f,q as i,W as l,ln as n,st as o,J as r,ot as s,er as t,U as u};