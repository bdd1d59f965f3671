const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./dialogs-ContactDialog.js`,`./shared.js`,`./shared.css`,`./labels.js`,`./dialogs-EditDialog.js`,`./dialogs-FindDialog.js`,`./dialogs-MergeDialog.js`]))=>i.map(i=>d[i])
;import{An as te,Bn as b,Cn as re,Dr as se,En as i,F as a,Fr as o,Gt as s,Hn as c,Jn as l,Jt as u,Nr as d,On as f,Pr as p,Qn as m,Sn as h,Sr as g,Tt as _,Ur as v,Vr as y,Wt as ee,Zt as e,_r as t,bn as x,ci as S,cn as C,dt as w,ei as T,er as E,et as D,ft as O,ii as ne,lt as n,nr as k,or as A,pr as ie,pt as ae,qr as I,ri as oe,si as M,tn as r,ut as N,vr as P,vt as F,wt as ce,zt as le}from"./shared.js";import{M as ue,j,t as de}from"./talk.js";import{i as L,n as R,r as z,t as B}from"./labels.js";import{ot as V,st as H}from"./channels.js";var et=n(async()=>(await y(async()=>{let{ContactDialog:e}=await import(`./dialogs-ContactDialog.js`)
;return{ContactDialog:e}},__vite__mapDeps([0,1,2,3]),import.meta.url)).ContactDialog)
,tt=n(async()=>(await y(async()=>{let{EditDialog:e}=await import(`./dialogs-EditDialog.js`)
;return{EditDialog:e}},__vite__mapDeps([4,1,2,3]),import.meta.url)).EditDialog)
,nt=n(async()=>(await y(async()=>{let{FindDialog:e}=await import(`./dialogs-FindDialog.js`)
;return{FindDialog:e}},__vite__mapDeps([5,1,2,3]),import.meta.url)).FindDialog)
,rt=n(async()=>(await y(async()=>{let{MergeDialog:e}=await import(`./dialogs-MergeDialog.js`)
;return{MergeDialog:e}},__vite__mapDeps([6,1,2,3]),import.meta.url)).MergeDialog)
,it=25
,at=class{constructor(e,t=``){this.mayOpen=!0,this.requestedId=e,this.through=t;
let n={path:{contact:e},query:{through:t}}
;this.profile=new N(()=>l(`GET /v1/contacts/{contact}`,n)),this.history=new N(()=>this.readHistory(e,``)),this.notes=new N(()=>l(`GET /v1/contacts/{contact}/notes`,n))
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
;try{await k(`PATCH /v1/contacts/{contact}`,{...this.target(),header:t,body:{id:g(),...e}})
}finally{await this.profile.load()
}}
async changeTags({add:e=[],remove:t=[]}){let n=()=>this.edit({add_tags:e,remove_tags:t})
;await n().catch(e=>e instanceof P&&e.status===412?n():Promise.reject(e))
}
async addNote(e){await k(`POST /v1/contacts/{contact}/notes`,{...this.target(),body:{id:g(),text:e}}),await this.notes.load()
}
async deleteNote(e){let{path:t,query:n}=this.target()
;await k(`DELETE /v1/contacts/{contact}/notes/{note}`,{path:{...t,note:e},query:n}),await this.notes.load()
}
async merge(e,t,n){let r={...this.target(),path:{contact:e}}
;await k(`POST /v1/contacts/{contact}/merge`,{...r,body:{id:g(),from:t,values:n}}),await this.load()
}
async split(e){await k(`POST /v1/contacts/{contact}/split`,{...this.target(),body:{id:g(),member:e}}),await this.load()
}
target(){return{path:{contact:this.id},query:{through:this.through}}}
readHistory(e,t){let n={cursor:t,limit:it}
,r={...n,through:this.through}
,i=async()=>{let{records:t,cursor:r}=await l(`GET /v1/records`,{query:{...n,contact_id:e}})
;return{cursor:r,entries:t.map(e=>({at:e.started,record:e}))}}
;return this.mayOpen?l(`GET /v1/contacts/{contact}/history`,{path:{contact:e},query:r}).catch(e=>{if(!(e instanceof P)||e.retryable||!this.through)throw e;return i()}):i()}
}
;function ot(e,t=``,n=null,r=!0){let i=T(()=>new at(e,t),[e,t])
;return M(()=>(i.mayOpen=r,i.load(),()=>i.cancel()),[i,n,r]),i}
async function U(e,t){await k(`POST /v1/sessions/{session}/identify`,{path:{session:e},body:{id:g(),contact_id:t}})
}
var st=[`holds`,`export`,`erasure`]
;function W({of:e}){if(!m.value)return null;let{href:t,target:n}=D(`inbox`,`admin`)
;return i(a,{label:L(`privacy.menu`),icon:h,worded:!0,children:st.map(r=>i(_,{bare:!0,onClick:()=>open(`${t}?${new URLSearchParams({page:`privacy`,tab:r,...e})}`,n),children:L(`privacy.${r}`)},r))})}
var ct=(e,t={})=>({...e.conversation_attributes,...t,...e.attributes})
;function G(e,t,n){let r=e===`mail`?`email`:e
,i=t.replace(`(0)`,``).replace(/\D/g,``).replace(/^0+/,``)
,a=t.trim().normalize(`NFKC`).toLowerCase()
;return n.some(e=>e.kind===r&&(r===`phone`?i.length>5&&e.value.endsWith(i):e.value===a))}
function lt(e,t){return Object.entries(e).flatMap(([e,n])=>{let r=Object.hasOwn(t,e)?t[e]:void 0
;return r===void 0||r===n?[]:[{key:e,values:[n,r]}]})}
function ut(e,t){let n=new Map(t.map(({key:e,value:t})=>[e.trim(),t.trim()]).filter(([e,t])=>e&&t))
;return{set:Object.fromEntries([...n].filter(([t,n])=>e[t]!==n)),remove:Object.keys(e).filter(e=>!n.has(e))}}
var K=({record:e})=>e!==void 0&&e.ended===null
;function dt(e,t=``){let n=e.filter(({record:e})=>e?.session!==t)
;return[...n.filter(K),...n.filter(e=>!K(e))]}
var en=/^(system\.(knowledge|forwarded_to|asked_by|spam_suspected|continues|returned_wait|was_(spam|answered|late))|staff\.email_cc)$/
;function q({label:e,children:t}){return i(`div`,{children:[i(`dt`,{children:e}),i(`dd`,{children:t})]})}
function J({name:e,value:t}){return e===`system.deferred`||en.test(e)?null:i(`div`,{children:[i(`dt`,{children:z(e)}),i(`dd`,{class:e===`system.summary`?``:`cut`,dir:`auto`,title:t,children:/(^|\.)language$/.test(e)?p(t):i(j,{text:t})})]})}
function Y({identifiers:e}){let t=e.filter(({kind:e})=>e===`email`).map(({value:e})=>e)
,n=e.filter(({kind:e,value:n})=>e!==`channel`||!t.includes(n))
;return i(S,{children:n.map(({kind:e,value:t,scope:n,verified:r})=>i(q,{label:z(e),children:i(`span`,{class:`row`,children:[i(`span`,{class:`cut grow`,dir:`auto`,title:n?`${t} (${n})`:t,children:t}),i(tn,{verified:r})]})},`${e} ${n} ${t}`))})}
function tn({verified:e}){let t=L(e?`verified`:`unverified`)
;return i(`span`,{class:`row`,role:`img`,"aria-label":t,title:t,children:e?i(h,{size:`small`,class:`proved`}):i(x,{size:`small`,class:`soft`})})}
var nn=4
;function rn({contact:e,session:t,selected:n,onOpen:r}){let a=I(!1)
,{busy:o,error:s,run:c}=O()
,{entries:l=[],cursor:u=null}=e.history.data.value??{}
,d=dt(l,t)
;if(d.length===0&&!u)return null;let f=a.value?d:d.slice(0,nn)
;return i(`section`,{class:`contact-section contact-history`,children:[i(`h2`,{children:[L(`history.title`),i(`span`,{class:`small-text soft`,children:u?`${d.length}+`:d.length})]}),i(`ul`,{class:`past`,children:f.map(e=>i(`li`,{children:[e.record&&i(an,{entry:e,record:e.record,selected:n,onOpen:r}),e.item&&i(sn,{at:e.at,item:e.item})]},e.record?.session??e.item?.item_id))}),(f.length<d.length||u)&&i(_,{bare:!0,small:!0,disabled:o.value,onClick:()=>{f.length===d.length&&c(()=>e.loadOlder()),a.value=!0
},children:L(`showMore`)}),i(F,{text:s.value})]})}
function an({entry:e,record:t,selected:n,onOpen:r}){let{session:a,service:o,disposition:s,last_agent:l,channel:u,subject:d}=t
,p=[d?v(d):c(o),s&&b(s),l&&f(l)].filter(Boolean).join(`, `)
;return i(`button`,{type:`button`,"aria-current":n===a?`true`:void 0,title:p,onClick:()=>r(t),children:[i(H,{channel:u,size:`small`}),i(`span`,{class:`cut`,children:[K(e)&&i(`b`,{children:[L(`history.open`),` `]}),!d&&i(V,{channel:u,bare:!0}),` `,p]}),i(X,{at:e.at})]})}
var on=new Map([[`call`,e],[`email`,r]])
;function sn({at:e,item:{kind:t,title:n,text:r,url:a}}){let o=I(!1)
,s=on.get(t)??u
;return i(S,{children:[i(`button`,{type:`button`,"aria-expanded":o.value,onClick:()=>o.value=!o.value,children:[i(s,{size:`small`}),i(`span`,{class:`cut`,dir:`auto`,children:n}),i(X,{at:e})]}),o.value&&i(`p`,{class:`contact-item`,dir:`auto`,children:i(j,{text:[`${z(t)}: ${n}`,r,a].filter(Boolean).join(`
`)})})]})}
var X=({at:e})=>i(`time`,{dateTime:e,title:d(e),children:o(e)})
;function cn({session:e,revision:t}){let{data:n}=ae(()=>l(`GET /v1/sessions/{session}/links`,{path:{session:e}}),e,t)
;return n.value?.links.length?i(`div`,{class:`contact-links`,children:[n.value.links.map(({name:e,title:t,url:n})=>i(`a`,{class:`button low`,href:n,target:`_blank`,rel:`noopener noreferrer`,children:[i(s,{size:`small`}),i(`span`,{class:`cut`,children:t})]},e)),!n.value.verified&&i(`p`,{class:`row small-text`,children:[i(re,{size:`small`}),L(`links.unverified`)]})]}):null}
var ln=2
,Z=new t(`sessionStorage`,A.prefix)
;function un({contact:e,session:t,readOnly:n}){let r=I(!1)
,a=t?`session.${t}`:`contact.${e.id}`
,o=ie(t?A:Z,`desk.${E.value?.agent}.${a}.draft.contact`)
,s=r.value||!!o.value
,c=I(!1)
,{busy:l,error:u,run:d}=O()
,f=e.notes.data.value?.notes
;if(!f||n&&f.length===0)return null;let p=c.value?f:f.slice(0,ln)
,m=()=>{o.value=``,r.value=!1
}
;return i(`section`,{class:`contact-section contact-notes`,children:[i(`h2`,{children:[L(`notes.title`),!n&&!s&&i(_,{bare:!0,small:!0,icon:C,"aria-label":L(`notes.addLong`),onClick:()=>r.value=!0,children:L(`notes.add`)})]}),s&&i(er,{text:o,busy:l.value,onSave:async()=>{let t=o.value.trim()
;(!t||await d(()=>e.addNote(t)))&&m()
},onCancel:m}),i(F,{text:u.value}),p.map(t=>i(dn,{note:t,onDelete:t.deletable&&!n?()=>void d(()=>e.deleteNote(t.note_id)):null},t.note_id)),p.length<f.length&&i(_,{bare:!0,small:!0,onClick:()=>c.value=!0,children:L(`showMore`)})]})}
function dn({note:{text:e,author:t,at:n},onDelete:r}){let a=I(!1)
,s=t.startsWith(`agent:`)?f(t.slice(6)):t.replace(/^key:/,``)
;return i(`div`,{class:`saved-note`,children:[i(ue,{text:e,markdown:!0}),i(`div`,{class:`row`,children:[i(`span`,{class:`small-text soft grow`,children:[s,`, `,o(n)]}),r&&i(_,{small:!0,...a.value?{}:{bare:!0,icon:le,iconLabel:L(`notes.delete`)},onClick:a.value?r:()=>a.value=!0,onBlur:()=>a.value=!1,children:a.value&&L(`notes.confirm`)})]})]})}
function er({text:e,busy:t,onSave:n,onCancel:r}){let a=oe(null)
;return ne(()=>void(e.peek()||a.current?.focus()),[]),i(`form`,{class:`new-note`,onSubmit:e=>{e.preventDefault(),n()
},children:[i(`textarea`,{ref:a,class:`field`,rows:2,dir:`auto`,"aria-label":L(`notes.text`),value:e.value,onInput:({currentTarget:t})=>e.value=t.value}),i(`div`,{class:`row`,children:[i(_,{type:`submit`,small:!0,disabled:t,children:L(`save`)}),i(_,{bare:!0,small:!0,onClick:r,children:se(`form.cancel`)})]})]})}
function Q({title:e,contacts:t,action:n,onSelect:r,disabled:a}){return t.length===0?null:i(`section`,{class:`contact-section`,children:[i(`h2`,{children:e}),i(`ul`,{class:`contact-list`,"aria-label":e,children:t.map(e=>i(`li`,{class:`row`,children:[i(`div`,{class:`grow`,children:[i(`p`,{class:`cut`,dir:`auto`,children:R(e)}),i(`p`,{class:`cut small-text soft`,children:B(e)})]}),r&&i(_,{small:!0,disabled:a,"aria-label":`${n}: ${R(e)}`,onClick:()=>r(e),children:n})]},e.contact_id))})]})}
function tr({contact:e,conversation:t,status:n,actions:r,rareActions:o,readOnly:s=!1,selected:c,onOpen:l,children:u}){let d=I(null)
,{busy:f,error:p,run:m}=O()
,{value:h}=e.profile.data
,{value:g}=e.profile.problem
,v=h?.identifiers??[]
,y=h?ct(h,t?.attributes):t?.attributes??{}
,b=h?.attributes.name??t?.name??(h?R(h):``)
,x=Object.entries(y).filter(([e,t])=>(e!==`name`||t!==b)&&!G(e,t,v))
,C=g?.code===`not_allowed`&&g.details.field===`through`
,T=!h&&(C||!!t?.isOwnStart)
,E=h!==null&&!s
,D=e=>()=>d.value=e
;return i(S,{children:[i(`section`,{class:`contact-section contact-profile`,"data-contact":h?.contact_id,children:[i(`div`,{class:`row who`,children:[i(ce,{name:b,class:`big`}),i(`div`,{class:`grow`,children:[i(`h2`,{dir:`auto`,children:b}),n]}),E&&i(a,{label:L(`menu`),icon:ee,children:[i(_,{bare:!0,onClick:D(`edit`),children:L(`edit.title`)}),i(_,{bare:!0,onClick:D(`find`),children:L(`merge.find`)}),t&&i(_,{bare:!0,onClick:D(`link`),children:L(`link.title`)})]})]}),i(`div`,{class:`contact-actions`,children:r}),i(`dl`,{class:`facts`,children:[i(Y,{identifiers:v}),x.map(([e,t])=>i(J,{name:e,value:t},e)),u]}),i(de,{label:L(`tags.title`),addLabel:L(`tags.add`),tags:h?.tags??[],available:te(t?.unit),onChange:E?t=>void m(()=>e.changeTags(t)):void 0}),t&&i(cn,{session:t.session,revision:t.revision}),i(`div`,{class:`contact-actions`,children:[o,h&&i(W,{of:{contact:h.contact_id}})]}),T&&!s&&i(`p`,{class:`small-text soft`,children:L(`notRouted`)}),i(F,{text:p.value||(g&&!s&&!T?w(g):``)})]}),i(Q,{title:L(`duplicates.title`),contacts:h?.duplicates??[],action:L(`merge.go`),onSelect:E?e=>d.value={merge:e}:null}),i(Q,{title:L(`members.title`),contacts:h?.members??[],action:L(`members.split`),disabled:f.value,onSelect:E?t=>void m(()=>e.split(t.contact_id)):null}),i(rn,{contact:e,session:t?.session,selected:c,onOpen:l}),i(un,{contact:e,session:t?.session,readOnly:s}),i(nr,{contact:e,conversation:t,open:d.value,onChange:e=>d.value=e})]})}
function nr({contact:e,conversation:t,open:n,onChange:r}){let{value:a}=e.profile.data
,o=()=>r(null)
;if(!n||!a)return null;if(n===`edit`)return i(tt,{contact:e,profile:a,onClose:o});if(typeof n==`object`)return i(rt,{contact:e,profile:a,other:n.merge,onClose:o});let s=async({contact_id:e})=>{t&&await U(t.session,e),t?.onLinked?.(e),o()
}
,c=n===`link`
;return i(nt,{title:L(c?`link.title`:`merge.find`),hint:c?L(`link.hint`):``,action:L(c?`link.go`:`merge.next`),except:a.contact_id,onSelect:c?s:async e=>r({merge:e}),onClose:o})}
var rr=250
,$={contacts:[],error:``,isDone:!1}
;function ir(e,t=null){let n=e.trim()
,r=I({q:``,...$})
;return M(()=>{if(n.length<2)return;let e=!0
,t=setTimeout(async()=>{let t=await l(`GET /v1/contacts`,{query:{q:n}}).then(({contacts:e})=>({contacts:e,error:``}),e=>({contacts:[],error:w(e)}))
;e&&(r.value={q:n,...t,isDone:!0})
},rr)
;return()=>{e=!1,clearTimeout(t)
}},[n,t]),r.value.q===n?r.value:$}
export{Y as a,G as c,ot as d,et as f,q as i,W as l,tr as n,ut as o,J as r,lt as s,ir as t,U as u};