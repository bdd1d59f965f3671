const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./dialogs-ContactDialog.js`,`./shared.js`,`./shared.css`,`./labels.js`,`./dialogs-EditDialog.js`,`./dialogs-FindDialog.js`,`./dialogs-MergeDialog.js`]))=>i.map(i=>d[i])
;import{$ as e,$t as t,Bn as n,Ct as r,Dn as i,Dr as a,Fn as o,Fr as s,Hn as c,Ht as l,Jn as u,Jr as d,Kt as f,Lr as p,Lt as m,Or as h,P as g,Qn as _,Qr as v,St as ee,Tn as y,Ut as b,Vr as x,Yt as S,Zr as C,bn as w,ct as T,dt as E,fr as D,gr as O,gt as k,kr as A,lt as j,ni as M,nr as N,on as te,st as P,ti as F,ut as I,vn as ne,wn as L,xn as re,xr as ie}from"./shared.js";import{E as ae,T as R,t as oe}from"./talk.js";import{i as z,n as B,r as V,t as se}from"./labels.js";import{G as ce,W as le}from"./channels.js";var ue=P(async()=>(await s(async()=>{let{ContactDialog:e}=await import(`./dialogs-ContactDialog.js`)
;return{ContactDialog:e}},__vite__mapDeps([0,1,2,3]),import.meta.url)).ContactDialog)
,de=P(async()=>(await s(async()=>{let{EditDialog:e}=await import(`./dialogs-EditDialog.js`)
;return{EditDialog:e}},__vite__mapDeps([4,1,2,3]),import.meta.url)).EditDialog)
,H=P(async()=>(await s(async()=>{let{FindDialog:e}=await import(`./dialogs-FindDialog.js`)
;return{FindDialog:e}},__vite__mapDeps([5,1,2,3]),import.meta.url)).FindDialog)
,et=P(async()=>(await s(async()=>{let{MergeDialog:e}=await import(`./dialogs-MergeDialog.js`)
;return{MergeDialog:e}},__vite__mapDeps([6,1,2,3]),import.meta.url)).MergeDialog)
,tt=25
,nt=class{constructor(e,t=``){this.requestedId=e,this.through=t;
let n={path:{contact:e},query:{through:t}}
;this.profile=new T(()=>u(`GET /v1/contacts/{contact}`,n)),this.history=new T(()=>this.readHistory(e,``)),this.notes=new T(()=>u(`GET /v1/contacts/{contact}/notes`,n))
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
;try{await N(`PATCH /v1/contacts/{contact}`,{...this.target(),header:t,body:{id:O(),...e}})
}finally{await this.profile.load()
}}
async changeTags({add:e=[],remove:t=[]}){let n=()=>this.edit({add_tags:e,remove_tags:t})
;await n().catch(e=>e instanceof D&&e.status===412?n():Promise.reject(e))
}
async addNote(e){await N(`POST /v1/contacts/{contact}/notes`,{...this.target(),body:{id:O(),text:e}}),await this.notes.load()
}
async deleteNote(e){let{path:t,query:n}=this.target()
;await N(`DELETE /v1/contacts/{contact}/notes/{note}`,{path:{...t,note:e},query:n}),await this.notes.load()
}
async merge(e,t,n){let r={...this.target(),path:{contact:e}}
;await N(`POST /v1/contacts/{contact}/merge`,{...r,body:{id:O(),from:t,values:n}}),await this.load()
}
async split(e){await N(`POST /v1/contacts/{contact}/split`,{...this.target(),body:{id:O(),member:e}}),await this.load()
}
target(){return{path:{contact:this.id},query:{through:this.through}}}
readHistory(e,t){let n={cursor:t,limit:tt}
,r={...n,through:this.through}
;return u(`GET /v1/contacts/{contact}/history`,{path:{contact:e},query:r}).catch(async t=>{if(!(t instanceof D)||t.retryable||!this.through)throw t;let{records:r,cursor:i}=await u(`GET /v1/records`,{query:{...n,contact_id:e}})
;return{cursor:i,entries:r.map(e=>({at:e.started,record:e}))}})}
}
;function rt(e,t=``,n=null){let r=d(()=>new nt(e,t),[e,t])
;return F(()=>(r.load(),()=>r.cancel()),[r,n]),r}
async function U(e,t){await N(`POST /v1/sessions/{session}/identify`,{path:{session:e},body:{id:O(),contact_id:t}})
}
var it=[`holds`,`export`,`erasure`]
;function W({of:t}){if(!_.value||!o())return null;let{href:n,target:i}=e(`inbox`,`admin`)
;return L(g,{label:z(`privacy.menu`),icon:w,worded:!0,children:it.map(e=>L(r,{bare:!0,onClick:()=>open(`${n}?${new URLSearchParams({page:`privacy`,tab:e,...t})}`,i),children:z(`privacy.${e}`)},e))})}
var G=(e,t={})=>({...e.conversation_attributes,...t,...e.attributes})
;function K(e,t,n){let r=e===`mail`?`email`:e
,i=t.replace(`(0)`,``).replace(/\D/g,``).replace(/^0+/,``)
,a=t.trim().normalize(`NFKC`).toLowerCase()
;return n.some(e=>e.kind===r&&(r===`phone`?i.length>5&&e.value.endsWith(i):e.value===a))}
function at(e,t){return Object.entries(e).flatMap(([e,n])=>{let r=Object.hasOwn(t,e)?t[e]:void 0
;return r===void 0||r===n?[]:[{key:e,values:[n,r]}]})}
function ot(e,t){let n=new Map(t.map(({key:e,value:t})=>[e.trim(),t.trim()]).filter(([e,t])=>e&&t))
;return{set:Object.fromEntries([...n].filter(([t,n])=>e[t]!==n)),remove:Object.keys(e).filter(e=>!n.has(e))}}
var q=({record:e})=>e!==void 0&&e.ended===null
;function st(e,t=``){let n=e.filter(({record:e})=>e?.session!==t)
;return[...n.filter(q),...n.filter(e=>!q(e))]}
var ct=/^(system\.(knowledge|forwarded_to|continues)|staff\.email_cc)$/
;function J({label:e,children:t}){return L(`div`,{children:[L(`dt`,{children:e}),L(`dd`,{children:t})]})}
function Y({name:e,value:t}){return e===`system.deferred`||ct.test(e)?null:L(`div`,{children:[L(`dt`,{children:V(e)}),L(`dd`,{class:e===`system.summary`?``:`cut`,dir:`auto`,title:t,children:/(^|\.)language$/.test(e)?h(t):L(R,{text:t})})]})}
function X({identifiers:e}){let t=e.filter(({kind:e})=>e===`email`).map(({value:e})=>e)
,n=e.filter(({kind:e,value:n})=>e!==`channel`||!t.includes(n))
;return L(M,{children:n.map(({kind:e,value:t,scope:n,verified:r})=>L(J,{label:V(e),children:L(`span`,{class:`row`,children:[L(`span`,{class:`cut grow`,dir:`auto`,title:n?`${t} (${n})`:t,children:t}),L(lt,{verified:r})]})},`${e} ${n} ${t}`))})}
function lt({verified:e}){let t=z(e?`verified`:`unverified`)
;return L(`span`,{class:`row`,role:`img`,"aria-label":t,title:t,children:e?L(w,{size:`small`,class:`proved`}):L(ne,{size:`small`,class:`soft`})})}
var ut=4
;function dt({contact:e,session:t,selected:n,onOpen:i}){let a=x(!1)
,{busy:o,error:s,run:c}=I()
,{entries:l=[],cursor:u=null}=e.history.data.value??{}
,d=st(l,t)
;if(d.length===0&&!u)return null;let f=a.value?d:d.slice(0,ut)
;return L(`section`,{class:`contact-section contact-history`,children:[L(`h2`,{children:[z(`history.title`),L(`span`,{class:`small-text soft`,children:u?`${d.length}+`:d.length})]}),L(`ul`,{class:`past`,children:f.map(e=>L(`li`,{children:[e.record&&L(en,{entry:e,record:e.record,selected:n,onOpen:i}),e.item&&L(nn,{at:e.at,item:e.item})]},e.record?.session??e.item?.item_id))}),(f.length<d.length||u)&&L(r,{bare:!0,small:!0,disabled:o.value,onClick:()=>{f.length===d.length&&c(()=>e.loadOlder()),a.value=!0
},children:z(`showMore`)}),L(k,{text:s.value})]})}
function en({entry:e,record:t,selected:r,onOpen:i}){let{session:a,service:o,disposition:s,last_agent:l,channel:u,subject:d}=t
,f=[d?p(d):c(o),s&&n(s),l&&y(l)].filter(Boolean).join(`, `)
;return L(`button`,{type:`button`,"aria-current":r===a?`true`:void 0,title:f,onClick:()=>i(t),children:[L(ce,{channel:u,size:`small`}),L(`span`,{class:`cut`,children:[q(e)&&L(`b`,{children:[z(`history.open`),` `]}),!d&&L(le,{channel:u,bare:!0}),` `,f]}),L(Z,{at:e.at})]})}
var tn=new Map([[`call`,S],[`email`,t]])
;function nn({at:e,item:{kind:t,title:n,text:r,url:i}}){let a=x(!1)
,o=tn.get(t)??f
;return L(M,{children:[L(`button`,{type:`button`,"aria-expanded":a.value,onClick:()=>a.value=!a.value,children:[L(o,{size:`small`}),L(`span`,{class:`cut`,dir:`auto`,children:n}),L(Z,{at:e})]}),a.value&&L(`p`,{class:`contact-item`,dir:`auto`,children:L(R,{text:[`${V(t)}: ${n}`,r,i].filter(Boolean).join(`
`)})})]})}
var Z=({at:e})=>L(`time`,{dateTime:e,title:a(e),children:A(e)})
;function rn({session:e,revision:t}){let{data:n}=E(()=>u(`GET /v1/sessions/{session}/links`,{path:{session:e}}),e,t)
;return n.value?.links.length?L(`div`,{class:`contact-links`,children:[n.value.links.map(({name:e,title:t,url:n})=>L(`a`,{class:`button low`,href:n,target:`_blank`,rel:`noopener noreferrer`,children:[L(b,{size:`small`}),L(`span`,{class:`cut`,children:t})]},e)),!n.value.verified&&L(`p`,{class:`row small-text`,children:[L(re,{size:`small`}),z(`links.unverified`)]})]}):null}
var an=2
;function on({contact:e,readOnly:t}){let n=x(!1)
,i=x(!1)
,{busy:a,error:o,run:s}=I()
,c=e.notes.data.value?.notes
;if(!c||t&&c.length===0)return null;let l=i.value?c:c.slice(0,an)
;return L(`section`,{class:`contact-section contact-notes`,children:[L(`h2`,{children:[z(`notes.title`),!t&&!n.value&&L(r,{bare:!0,small:!0,icon:te,"aria-label":z(`notes.addLong`),onClick:()=>n.value=!0,children:z(`notes.add`)})]}),n.value&&L(cn,{busy:a.value,onSave:async t=>{(!t||await s(()=>e.addNote(t)))&&(n.value=!1)
},onCancel:()=>n.value=!1}),L(k,{text:o.value}),l.map(n=>L(sn,{note:n,onDelete:n.deletable&&!t?()=>void s(()=>e.deleteNote(n.note_id)):null},n.note_id)),l.length<c.length&&L(r,{bare:!0,small:!0,onClick:()=>i.value=!0,children:z(`showMore`)})]})}
function sn({note:{text:e,author:t,at:n},onDelete:i}){let a=x(!1)
,o=t.startsWith(`agent:`)?y(t.slice(6)):t.replace(/^key:/,``)
;return L(`div`,{class:`saved-note`,children:[L(ae,{text:e,markdown:!0}),L(`div`,{class:`row`,children:[L(`span`,{class:`small-text soft grow`,children:[o,`, `,A(n)]}),i&&L(r,{small:!0,...a.value?{}:{bare:!0,icon:m,iconLabel:z(`notes.delete`)},onClick:a.value?i:()=>a.value=!0,onBlur:()=>a.value=!1,children:a.value&&z(`notes.confirm`)})]})]})}
function cn({busy:e,onSave:t,onCancel:n}){let i=C(null)
;return v(()=>i.current?.focus(),[]),L(`form`,{class:`new-note`,onSubmit:e=>{e.preventDefault(),t(i.current?.value.trim()??``)
},children:[L(`textarea`,{ref:i,class:`field`,rows:2,dir:`auto`,"aria-label":z(`notes.text`)}),L(`div`,{class:`row`,children:[L(r,{type:`submit`,small:!0,disabled:e,children:z(`save`)}),L(r,{bare:!0,small:!0,onClick:n,children:ie(`form.cancel`)})]})]})}
function Q({title:e,contacts:t,action:n,onSelect:i,disabled:a}){return t.length===0?null:L(`section`,{class:`contact-section`,children:[L(`h2`,{children:e}),L(`ul`,{class:`contact-list`,"aria-label":e,children:t.map(e=>L(`li`,{class:`row`,children:[L(`div`,{class:`grow`,children:[L(`p`,{class:`cut`,dir:`auto`,children:B(e)}),L(`p`,{class:`cut small-text soft`,children:se(e)})]}),i&&L(r,{small:!0,disabled:a,"aria-label":`${n}: ${B(e)}`,onClick:()=>i(e),children:n})]},e.contact_id))})]})}
function ln({contact:e,conversation:t,status:n,actions:a,rareActions:o,readOnly:s=!1,selected:c,onOpen:u,children:d}){let f=x(null)
,{busy:p,error:m,run:h}=I()
,{value:_}=e.profile.data
,{value:v}=e.profile.problem
,y=_?.identifiers??[]
,b=_?G(_,t?.attributes):t?.attributes??{}
,S=_?.attributes.name??t?.name??(_?B(_):``)
,C=Object.entries(b).filter(([e,t])=>(e!==`name`||t!==S)&&!K(e,t,y))
,w=!_&&v?.code===`not_allowed`&&v.details.field===`through`
,T=_!==null&&!s
,E=e=>()=>f.value=e
;return L(M,{children:[L(`section`,{class:`contact-section contact-profile`,"data-contact":_?.contact_id,children:[L(`div`,{class:`row who`,children:[L(ee,{name:S,class:`big`}),L(`div`,{class:`grow`,children:[L(`h2`,{dir:`auto`,children:S}),n]}),T&&L(g,{label:z(`menu`),icon:l,children:[L(r,{bare:!0,onClick:E(`edit`),children:z(`edit.title`)}),L(r,{bare:!0,onClick:E(`find`),children:z(`merge.find`)}),t&&L(r,{bare:!0,onClick:E(`link`),children:z(`link.title`)})]})]}),L(`div`,{class:`contact-actions`,children:a}),L(`dl`,{class:`facts`,children:[L(X,{identifiers:y}),C.map(([e,t])=>L(Y,{name:e,value:t},e)),d]}),L(oe,{label:z(`tags.title`),addLabel:z(`tags.add`),tags:_?.tags??[],available:i(t?.unit),onChange:T?t=>void h(()=>e.changeTags(t)):void 0}),t&&L(rn,{session:t.session,revision:t.revision}),L(`div`,{class:`contact-actions`,children:[o,_&&L(W,{of:{contact:_.contact_id}})]}),w&&!s&&L(`p`,{class:`small-text soft`,children:z(`notRouted`)}),L(k,{text:m.value||(v&&!s&&!w?j(v):``)})]}),L(Q,{title:z(`duplicates.title`),contacts:_?.duplicates??[],action:z(`merge.go`),onSelect:T?e=>f.value={merge:e}:null}),L(Q,{title:z(`members.title`),contacts:_?.members??[],action:z(`members.split`),disabled:p.value,onSelect:T?t=>void h(()=>e.split(t.contact_id)):null}),L(dt,{contact:e,session:t?.session,selected:c,onOpen:u}),L(on,{contact:e,readOnly:s}),L(un,{contact:e,conversation:t,open:f.value,onChange:e=>f.value=e})]})}
function un({contact:e,conversation:t,open:n,onChange:r}){let{value:i}=e.profile.data
,a=()=>r(null)
;if(!n||!i)return null;if(n===`edit`)return L(de,{contact:e,profile:i,onClose:a});if(typeof n==`object`)return L(et,{contact:e,profile:i,other:n.merge,onClose:a});let o=async({contact_id:e})=>{t&&await U(t.session,e),t?.onLinked?.(e),a()
}
,s=n===`link`
;return L(H,{title:z(s?`link.title`:`merge.find`),hint:s?z(`link.hint`):``,action:z(s?`link.go`:`merge.next`),except:i.contact_id,onSelect:s?o:async e=>r({merge:e}),onClose:a})}
var dn=250
,$={contacts:[],error:``,isDone:!1}
;function er(e,t=null){let n=e.trim()
,r=x({q:``,...$})
;return F(()=>{if(n.length<2)return;let e=!0
,t=setTimeout(async()=>{let t=await u(`GET /v1/contacts`,{query:{q:n}}).then(({contacts:e})=>({contacts:e,error:``}),e=>({contacts:[],error:j(e)}))
;e&&(r.value={q:n,...t,isDone:!0})
},dn)
;return()=>{e=!1,clearTimeout(t)
}},[n,t]),r.value.q===n?r.value:$}
export{X as a,K as c,rt as d,ue as f,J as i,W as l,ln as n,ot as o,Y as r,at as s,er as t,U as u};