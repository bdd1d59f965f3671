const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./dialogs-ContactDialog.js`,`./shared.js`,`./shared.css`,`./labels.js`,`./dialogs-EditDialog.js`,`./dialogs-FindDialog.js`,`./dialogs-MergeDialog.js`]))=>i.map(i=>d[i])
;import{$r as e,Ar as t,Cn as n,Cr as r,Dn as i,En as a,F as o,Gt as s,Hn as c,Jt as l,Ln as u,Lr as d,Sn as f,Tt as p,Ur as m,Wn as h,Wt as ee,Xn as g,Xr as _,Zt as v,bn as y,cn as b,dt as x,ei as S,er as C,et as w,ft as T,ii as E,ir as D,jr as O,kn as te,kr as ne,lt as k,mr as A,pt as re,ri as j,tn as ie,ut as M,vr as N,vt as P,wt as ae,zr as oe,zt as se}from"./shared.js";import{D as ce,E as F,t as le}from"./talk.js";import{i as I,n as L,r as R,t as ue}from"./labels.js";import{U as de,W as z}from"./channels.js";var B=k(async()=>(await d(async()=>{let{ContactDialog:e}=await import(`./dialogs-ContactDialog.js`)
;return{ContactDialog:e}},__vite__mapDeps([0,1,2,3]),import.meta.url)).ContactDialog)
,V=k(async()=>(await d(async()=>{let{EditDialog:e}=await import(`./dialogs-EditDialog.js`)
;return{EditDialog:e}},__vite__mapDeps([4,1,2,3]),import.meta.url)).EditDialog)
,H=k(async()=>(await d(async()=>{let{FindDialog:e}=await import(`./dialogs-FindDialog.js`)
;return{FindDialog:e}},__vite__mapDeps([5,1,2,3]),import.meta.url)).FindDialog)
,et=k(async()=>(await d(async()=>{let{MergeDialog:e}=await import(`./dialogs-MergeDialog.js`)
;return{MergeDialog:e}},__vite__mapDeps([6,1,2,3]),import.meta.url)).MergeDialog)
,tt=25
,nt=class{constructor(e,t=``){this.requestedId=e,this.through=t;
let n={path:{contact:e},query:{through:t}}
;this.profile=new M(()=>g(`GET /v1/contacts/{contact}`,n)),this.history=new M(()=>this.readHistory(e,``)),this.notes=new M(()=>g(`GET /v1/contacts/{contact}/notes`,n))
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
;await n().catch(e=>e instanceof A&&e.status===412?n():Promise.reject(e))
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
;return g(`GET /v1/contacts/{contact}/history`,{path:{contact:e},query:r}).catch(async t=>{if(!(t instanceof A)||t.retryable||!this.through)throw t;let{records:r,cursor:i}=await g(`GET /v1/records`,{query:{...n,contact_id:e}})
;return{cursor:i,entries:r.map(e=>({at:e.started,record:e}))}})}
}
;function rt(e,t=``,n=null){let r=_(()=>new nt(e,t),[e,t])
;return j(()=>(r.load(),()=>r.cancel()),[r,n]),r}
async function U(e,t){await D(`POST /v1/sessions/{session}/identify`,{path:{session:e},body:{id:N(),contact_id:t}})
}
var it=[`holds`,`export`,`erasure`]
;function W({of:e}){if(!C.value||!u())return null;let{href:t,target:n}=w(`inbox`,`admin`)
;return a(o,{label:I(`privacy.menu`),icon:f,worded:!0,children:it.map(r=>a(p,{bare:!0,onClick:()=>open(`${t}?${new URLSearchParams({page:`privacy`,tab:r,...e})}`,n),children:I(`privacy.${r}`)},r))})}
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
var ct=/^(system\.(knowledge|forwarded_to|continues|was_(spam|answered|late))|staff\.email_cc)$/
;function J({label:e,children:t}){return a(`div`,{children:[a(`dt`,{children:e}),a(`dd`,{children:t})]})}
function Y({name:e,value:n}){return e===`system.deferred`||ct.test(e)?null:a(`div`,{children:[a(`dt`,{children:R(e)}),a(`dd`,{class:e===`system.summary`?``:`cut`,dir:`auto`,title:n,children:/(^|\.)language$/.test(e)?t(n):a(F,{text:n})})]})}
function X({identifiers:e}){let t=e.filter(({kind:e})=>e===`email`).map(({value:e})=>e)
,n=e.filter(({kind:e,value:n})=>e!==`channel`||!t.includes(n))
;return a(E,{children:n.map(({kind:e,value:t,scope:n,verified:r})=>a(J,{label:R(e),children:a(`span`,{class:`row`,children:[a(`span`,{class:`cut grow`,dir:`auto`,title:n?`${t} (${n})`:t,children:t}),a(lt,{verified:r})]})},`${e} ${n} ${t}`))})}
function lt({verified:e}){let t=I(e?`verified`:`unverified`)
;return a(`span`,{class:`row`,role:`img`,"aria-label":t,title:t,children:e?a(f,{size:`small`,class:`proved`}):a(y,{size:`small`,class:`soft`})})}
var ut=4
;function dt({contact:e,session:t,selected:n,onOpen:r}){let i=m(!1)
,{busy:o,error:s,run:c}=T()
,{entries:l=[],cursor:u=null}=e.history.data.value??{}
,d=st(l,t)
;if(d.length===0&&!u)return null;let f=i.value?d:d.slice(0,ut)
;return a(`section`,{class:`contact-section contact-history`,children:[a(`h2`,{children:[I(`history.title`),a(`span`,{class:`small-text soft`,children:u?`${d.length}+`:d.length})]}),a(`ul`,{class:`past`,children:f.map(e=>a(`li`,{children:[e.record&&a(en,{entry:e,record:e.record,selected:n,onOpen:r}),e.item&&a(nn,{at:e.at,item:e.item})]},e.record?.session??e.item?.item_id))}),(f.length<d.length||u)&&a(p,{bare:!0,small:!0,disabled:o.value,onClick:()=>{f.length===d.length&&c(()=>e.loadOlder()),i.value=!0
},children:I(`showMore`)}),a(P,{text:s.value})]})}
function en({entry:e,record:t,selected:n,onOpen:r}){let{session:o,service:s,disposition:l,last_agent:u,channel:d,subject:f}=t
,p=[f?oe(f):h(s),l&&c(l),u&&i(u)].filter(Boolean).join(`, `)
;return a(`button`,{type:`button`,"aria-current":n===o?`true`:void 0,title:p,onClick:()=>r(t),children:[a(z,{channel:d,size:`small`}),a(`span`,{class:`cut`,children:[q(e)&&a(`b`,{children:[I(`history.open`),` `]}),!f&&a(de,{channel:d,bare:!0}),` `,p]}),a(Z,{at:e.at})]})}
var tn=new Map([[`call`,v],[`email`,ie]])
;function nn({at:e,item:{kind:t,title:n,text:r,url:i}}){let o=m(!1)
,s=tn.get(t)??l
;return a(E,{children:[a(`button`,{type:`button`,"aria-expanded":o.value,onClick:()=>o.value=!o.value,children:[a(s,{size:`small`}),a(`span`,{class:`cut`,dir:`auto`,children:n}),a(Z,{at:e})]}),o.value&&a(`p`,{class:`contact-item`,dir:`auto`,children:a(F,{text:[`${R(t)}: ${n}`,r,i].filter(Boolean).join(`
`)})})]})}
var Z=({at:e})=>a(`time`,{dateTime:e,title:ne(e),children:O(e)})
;function rn({session:e,revision:t}){let{data:r}=re(()=>g(`GET /v1/sessions/{session}/links`,{path:{session:e}}),e,t)
;return r.value?.links.length?a(`div`,{class:`contact-links`,children:[r.value.links.map(({name:e,title:t,url:n})=>a(`a`,{class:`button low`,href:n,target:`_blank`,rel:`noopener noreferrer`,children:[a(s,{size:`small`}),a(`span`,{class:`cut`,children:t})]},e)),!r.value.verified&&a(`p`,{class:`row small-text`,children:[a(n,{size:`small`}),I(`links.unverified`)]})]}):null}
var an=2
;function on({contact:e,readOnly:t}){let n=m(!1)
,r=m(!1)
,{busy:i,error:o,run:s}=T()
,c=e.notes.data.value?.notes
;if(!c||t&&c.length===0)return null;let l=r.value?c:c.slice(0,an)
;return a(`section`,{class:`contact-section contact-notes`,children:[a(`h2`,{children:[I(`notes.title`),!t&&!n.value&&a(p,{bare:!0,small:!0,icon:b,"aria-label":I(`notes.addLong`),onClick:()=>n.value=!0,children:I(`notes.add`)})]}),n.value&&a(cn,{busy:i.value,onSave:async t=>{(!t||await s(()=>e.addNote(t)))&&(n.value=!1)
},onCancel:()=>n.value=!1}),a(P,{text:o.value}),l.map(n=>a(sn,{note:n,onDelete:n.deletable&&!t?()=>void s(()=>e.deleteNote(n.note_id)):null},n.note_id)),l.length<c.length&&a(p,{bare:!0,small:!0,onClick:()=>r.value=!0,children:I(`showMore`)})]})}
function sn({note:{text:e,author:t,at:n},onDelete:r}){let o=m(!1)
,s=t.startsWith(`agent:`)?i(t.slice(6)):t.replace(/^key:/,``)
;return a(`div`,{class:`saved-note`,children:[a(ce,{text:e,markdown:!0}),a(`div`,{class:`row`,children:[a(`span`,{class:`small-text soft grow`,children:[s,`, `,O(n)]}),r&&a(p,{small:!0,...o.value?{}:{bare:!0,icon:se,iconLabel:I(`notes.delete`)},onClick:o.value?r:()=>o.value=!0,onBlur:()=>o.value=!1,children:o.value&&I(`notes.confirm`)})]})]})}
function cn({busy:t,onSave:n,onCancel:i}){let o=e(null)
;return S(()=>o.current?.focus(),[]),a(`form`,{class:`new-note`,onSubmit:e=>{e.preventDefault(),n(o.current?.value.trim()??``)
},children:[a(`textarea`,{ref:o,class:`field`,rows:2,dir:`auto`,"aria-label":I(`notes.text`)}),a(`div`,{class:`row`,children:[a(p,{type:`submit`,small:!0,disabled:t,children:I(`save`)}),a(p,{bare:!0,small:!0,onClick:i,children:r(`form.cancel`)})]})]})}
function Q({title:e,contacts:t,action:n,onSelect:r,disabled:i}){return t.length===0?null:a(`section`,{class:`contact-section`,children:[a(`h2`,{children:e}),a(`ul`,{class:`contact-list`,"aria-label":e,children:t.map(e=>a(`li`,{class:`row`,children:[a(`div`,{class:`grow`,children:[a(`p`,{class:`cut`,dir:`auto`,children:L(e)}),a(`p`,{class:`cut small-text soft`,children:ue(e)})]}),r&&a(p,{small:!0,disabled:i,"aria-label":`${n}: ${L(e)}`,onClick:()=>r(e),children:n})]},e.contact_id))})]})}
function ln({contact:e,conversation:t,status:n,actions:r,rareActions:i,readOnly:s=!1,selected:c,onOpen:l,children:u}){let d=m(null)
,{busy:f,error:h,run:g}=T()
,{value:_}=e.profile.data
,{value:v}=e.profile.problem
,y=_?.identifiers??[]
,b=_?G(_,t?.attributes):t?.attributes??{}
,S=_?.attributes.name??t?.name??(_?L(_):``)
,C=Object.entries(b).filter(([e,t])=>(e!==`name`||t!==S)&&!K(e,t,y))
,w=!_&&v?.code===`not_allowed`&&v.details.field===`through`
,D=_!==null&&!s
,O=e=>()=>d.value=e
;return a(E,{children:[a(`section`,{class:`contact-section contact-profile`,"data-contact":_?.contact_id,children:[a(`div`,{class:`row who`,children:[a(ae,{name:S,class:`big`}),a(`div`,{class:`grow`,children:[a(`h2`,{dir:`auto`,children:S}),n]}),D&&a(o,{label:I(`menu`),icon:ee,children:[a(p,{bare:!0,onClick:O(`edit`),children:I(`edit.title`)}),a(p,{bare:!0,onClick:O(`find`),children:I(`merge.find`)}),t&&a(p,{bare:!0,onClick:O(`link`),children:I(`link.title`)})]})]}),a(`div`,{class:`contact-actions`,children:r}),a(`dl`,{class:`facts`,children:[a(X,{identifiers:y}),C.map(([e,t])=>a(Y,{name:e,value:t},e)),u]}),a(le,{label:I(`tags.title`),addLabel:I(`tags.add`),tags:_?.tags??[],available:te(t?.unit),onChange:D?t=>void g(()=>e.changeTags(t)):void 0}),t&&a(rn,{session:t.session,revision:t.revision}),a(`div`,{class:`contact-actions`,children:[i,_&&a(W,{of:{contact:_.contact_id}})]}),w&&!s&&a(`p`,{class:`small-text soft`,children:I(`notRouted`)}),a(P,{text:h.value||(v&&!s&&!w?x(v):``)})]}),a(Q,{title:I(`duplicates.title`),contacts:_?.duplicates??[],action:I(`merge.go`),onSelect:D?e=>d.value={merge:e}:null}),a(Q,{title:I(`members.title`),contacts:_?.members??[],action:I(`members.split`),disabled:f.value,onSelect:D?t=>void g(()=>e.split(t.contact_id)):null}),a(dt,{contact:e,session:t?.session,selected:c,onOpen:l}),a(on,{contact:e,readOnly:s}),a(un,{contact:e,conversation:t,open:d.value,onChange:e=>d.value=e})]})}
function un({contact:e,conversation:t,open:n,onChange:r}){let{value:i}=e.profile.data
,o=()=>r(null)
;if(!n||!i)return null;if(n===`edit`)return a(V,{contact:e,profile:i,onClose:o});if(typeof n==`object`)return a(et,{contact:e,profile:i,other:n.merge,onClose:o});let s=async({contact_id:e})=>{t&&await U(t.session,e),t?.onLinked?.(e),o()
}
,c=n===`link`
;return a(H,{title:I(c?`link.title`:`merge.find`),hint:c?I(`link.hint`):``,action:I(c?`link.go`:`merge.next`),except:i.contact_id,onSelect:c?s:async e=>r({merge:e}),onClose:o})}
var dn=250
,$={contacts:[],error:``,isDone:!1}
;function er(e,t=null){let n=e.trim()
,r=m({q:``,...$})
;return j(()=>{if(n.length<2)return;let e=!0
,t=setTimeout(async()=>{let t=await g(`GET /v1/contacts`,{query:{q:n}}).then(({contacts:e})=>({contacts:e,error:``}),e=>({contacts:[],error:x(e)}))
;e&&(r.value={q:n,...t,isDone:!0})
},dn)
;return()=>{e=!1,clearTimeout(t)
}},[n,t]),r.value.q===n?r.value:$}
export{X as a,K as c,rt as d,B as f,J as i,W as l,ln as n,ot as o,Y as r,at as s,er as t,U as u};