const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./dialogs-ContactDialog.js`,`./shared.js`,`./shared.css`,`./labels.js`,`./dialogs-EditDialog.js`,`./dialogs-FindDialog.js`,`./dialogs-MergeDialog.js`]))=>i.map(i=>d[i])
;import{At as e,En as t,Er as n,F as r,Ft as i,Hr as a,Ht as o,It as s,K as c,Kr as l,Kt as u,Mr as d,Nn as f,Qt as p,Un as m,Ur as h,_n as g,br as _,et as v,fn as y,fr as b,gn as x,gt as S,ht as ee,it as C,jn as w,lt as T,nt as E,pn as D,qn as O,qr as k,rr as A,rt as j,sr as M,tt as N,un as te,vr as ne,yn as re,yr as ie,zn as P,zr as ae,zt as oe}from"./shared.js";import{T as se,t as ce,w as F}from"./talk.js";import{i as I,n as L,r as R,t as le}from"./labels.js";import{H as ue,V as de}from"./channels.js";var z=v(async()=>(await n(async()=>{let{ContactDialog:e}=await import(`./dialogs-ContactDialog.js`)
;return{ContactDialog:e}},__vite__mapDeps([0,1,2,3]),import.meta.url)).ContactDialog)
,B=v(async()=>(await n(async()=>{let{EditDialog:e}=await import(`./dialogs-EditDialog.js`)
;return{EditDialog:e}},__vite__mapDeps([4,1,2,3]),import.meta.url)).EditDialog)
,V=v(async()=>(await n(async()=>{let{FindDialog:e}=await import(`./dialogs-FindDialog.js`)
;return{FindDialog:e}},__vite__mapDeps([5,1,2,3]),import.meta.url)).FindDialog)
,H=v(async()=>(await n(async()=>{let{MergeDialog:e}=await import(`./dialogs-MergeDialog.js`)
;return{MergeDialog:e}},__vite__mapDeps([6,1,2,3]),import.meta.url)).MergeDialog)
,et=25
,tt=class{constructor(e,t=``){this.requestedId=e,this.through=t;
let n={path:{contact:e},query:{through:t}}
;this.profile=new N(()=>P(`GET /v1/contacts/{contact}`,n)),this.history=new N(()=>this.readHistory(e,``)),this.notes=new N(()=>P(`GET /v1/contacts/{contact}/notes`,n))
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
;try{await O(`PATCH /v1/contacts/{contact}`,{...this.target(),header:t,body:{id:M(),...e}})
}finally{await this.profile.load()
}}
async changeTags({add:e=[],remove:t=[]}){let n=()=>this.edit({add_tags:e,remove_tags:t})
;await n().catch(e=>e instanceof A&&e.status===412?n():Promise.reject(e))
}
async addNote(e){await O(`POST /v1/contacts/{contact}/notes`,{...this.target(),body:{id:M(),text:e}}),await this.notes.load()
}
async deleteNote(e){let{path:t,query:n}=this.target()
;await O(`DELETE /v1/contacts/{contact}/notes/{note}`,{path:{...t,note:e},query:n}),await this.notes.load()
}
async merge(e,t,n){let r={...this.target(),path:{contact:e}}
;await O(`POST /v1/contacts/{contact}/merge`,{...r,body:{id:M(),from:t,values:n}}),await this.load()
}
async split(e){await O(`POST /v1/contacts/{contact}/split`,{...this.target(),body:{id:M(),member:e}}),await this.load()
}
target(){return{path:{contact:this.id},query:{through:this.through}}}
readHistory(e,t){let n={cursor:t,limit:et}
,r={...n,through:this.through}
;return P(`GET /v1/contacts/{contact}/history`,{path:{contact:e},query:r}).catch(async t=>{if(!(t instanceof A)||t.retryable||!this.through)throw t;let{records:r,cursor:i}=await P(`GET /v1/records`,{query:{...n,contact_id:e}})
;return{cursor:i,entries:r.map(e=>({at:e.started,record:e}))}})}
}
;function nt(e,t=``,n=null){let r=ae(()=>new tt(e,t),[e,t])
;return l(()=>(r.load(),()=>r.cancel()),[r,n]),r}
async function U(e,t){await O(`POST /v1/sessions/{session}/identify`,{path:{session:e},body:{id:M(),contact_id:t}})
}
var rt=[`holds`,`export`,`erasure`]
;function W({of:e}){if(!m.value||!t())return null;let{href:n,target:i}=c(`inbox`,`admin`)
;return x(r,{label:I(`privacy.menu`),icon:y,worded:!0,children:rt.map(t=>x(S,{bare:!0,onClick:()=>open(`${n}?${new URLSearchParams({page:`privacy`,tab:t,...e})}`,i),children:I(`privacy.${t}`)},t))})}
var it=(e,t={})=>({...e.conversation_attributes,...t,...e.attributes})
;function G(e,t,n){let r=e===`mail`?`email`:e
,i=t.replace(`(0)`,``).replace(/\D/g,``).replace(/^0+/,``)
,a=t.trim().normalize(`NFKC`).toLowerCase()
;return n.some(e=>e.kind===r&&(r===`phone`?i.length>5&&e.value.endsWith(i):e.value===a))}
function at(e,t){return Object.entries(e).flatMap(([e,n])=>{let r=Object.hasOwn(t,e)?t[e]:void 0
;return r===void 0||r===n?[]:[{key:e,values:[n,r]}]})}
function ot(e,t){let n=new Map(t.map(({key:e,value:t})=>[e.trim(),t.trim()]).filter(([e,t])=>e&&t))
;return{set:Object.fromEntries([...n].filter(([t,n])=>e[t]!==n)),remove:Object.keys(e).filter(e=>!n.has(e))}}
var K=({record:e})=>e!==void 0&&e.ended===null
;function st(e,t=``){let n=e.filter(({record:e})=>e?.session!==t)
;return[...n.filter(K),...n.filter(e=>!K(e))]}
var ct=/^(system\.(knowledge|forwarded_to|continues)|staff\.email_cc)$/
;function q({label:e,children:t}){return x(`div`,{children:[x(`dt`,{children:e}),x(`dd`,{children:t})]})}
function J({name:e,value:t}){return e===`system.deferred`||ct.test(e)?null:x(`div`,{children:[x(`dt`,{children:R(e)}),x(`dd`,{class:e===`system.summary`?``:`cut`,dir:`auto`,title:t,children:/(^|\.)language$/.test(e)?ie(t):x(F,{text:t})})]})}
function Y({identifiers:e}){let t=e.filter(({kind:e})=>e===`email`).map(({value:e})=>e)
,n=e.filter(({kind:e,value:n})=>e!==`channel`||!t.includes(n))
;return x(k,{children:n.map(({kind:e,value:t,scope:n,verified:r})=>x(q,{label:R(e),children:x(`span`,{class:`row`,children:[x(`span`,{class:`cut grow`,dir:`auto`,title:n?`${t} (${n})`:t,children:t}),x(lt,{verified:r})]})},`${e} ${n} ${t}`))})}
function lt({verified:e}){let t=I(e?`verified`:`unverified`)
;return x(`span`,{class:`row`,role:`img`,"aria-label":t,title:t,children:e?x(y,{size:`small`,class:`proved`}):x(te,{size:`small`,class:`soft`})})}
var ut=4
;function dt({contact:e,session:t,selected:n,onOpen:r}){let i=d(!1)
,{busy:a,error:o,run:s}=j()
,{entries:c=[],cursor:l=null}=e.history.data.value??{}
,u=st(c,t)
;if(u.length===0&&!l)return null;let f=i.value?u:u.slice(0,ut)
;return x(`section`,{class:`contact-section contact-history`,children:[x(`h2`,{children:[I(`history.title`),x(`span`,{class:`small-text soft`,children:l?`${u.length}+`:u.length})]}),x(`ul`,{class:`past`,children:f.map(e=>x(`li`,{children:[e.record&&x(en,{entry:e,record:e.record,selected:n,onOpen:r}),e.item&&x(nn,{at:e.at,item:e.item})]},e.record?.session??e.item?.item_id))}),(f.length<u.length||l)&&x(S,{bare:!0,small:!0,disabled:a.value,onClick:()=>{f.length===u.length&&s(()=>e.loadOlder()),i.value=!0
},children:I(`showMore`)}),x(T,{text:o.value})]})}
function en({entry:e,record:t,selected:n,onOpen:r}){let{session:i,service:a,disposition:o,last_agent:s,channel:c}=t
,l=[f(a),o&&w(o),s&&g(s)].filter(Boolean).join(`, `)
;return x(`button`,{type:`button`,"aria-current":n===i?`true`:void 0,title:l,onClick:()=>r(t),children:[x(ue,{channel:c,size:`small`}),x(`span`,{class:`cut`,children:[K(e)&&x(`b`,{children:[I(`history.open`),` `]}),x(de,{channel:c,bare:!0}),` `,l]}),x(X,{at:e.at})]})}
var tn=new Map([[`call`,o],[`email`,u]])
;function nn({at:e,item:{kind:t,title:n,text:r,url:i}}){let a=d(!1)
,o=tn.get(t)??oe
;return x(k,{children:[x(`button`,{type:`button`,"aria-expanded":a.value,onClick:()=>a.value=!a.value,children:[x(o,{size:`small`}),x(`span`,{class:`cut`,dir:`auto`,children:n}),x(X,{at:e})]}),a.value&&x(`p`,{class:`contact-item`,dir:`auto`,children:x(F,{text:[`${R(t)}: ${n}`,r,i].filter(Boolean).join(`
`)})})]})}
var X=({at:e})=>x(`time`,{dateTime:e,title:ne(e),children:_(e)})
;function rn({session:e,revision:t}){let{data:n}=C(()=>P(`GET /v1/sessions/{session}/links`,{path:{session:e}}),e,t)
;return n.value?.links.length?x(`div`,{class:`contact-links`,children:[n.value.links.map(({name:e,title:t,url:n})=>x(`a`,{class:`button low`,href:n,target:`_blank`,rel:`noopener noreferrer`,children:[x(s,{size:`small`}),x(`span`,{class:`cut`,children:t})]},e)),!n.value.verified&&x(`p`,{class:`row small-text`,children:[x(D,{size:`small`}),I(`links.unverified`)]})]}):null}
var an=2
;function on({contact:e,readOnly:t}){let n=d(!1)
,r=d(!1)
,{busy:i,error:a,run:o}=j()
,s=e.notes.data.value?.notes
;if(!s||t&&s.length===0)return null;let c=r.value?s:s.slice(0,an)
;return x(`section`,{class:`contact-section contact-notes`,children:[x(`h2`,{children:[I(`notes.title`),!t&&!n.value&&x(S,{bare:!0,small:!0,icon:p,"aria-label":I(`notes.addLong`),onClick:()=>n.value=!0,children:I(`notes.add`)})]}),n.value&&x(cn,{busy:i.value,onSave:async t=>{(!t||await o(()=>e.addNote(t)))&&(n.value=!1)
},onCancel:()=>n.value=!1}),x(T,{text:a.value}),c.map(n=>x(sn,{note:n,onDelete:n.deletable&&!t?()=>void o(()=>e.deleteNote(n.note_id)):null},n.note_id)),c.length<s.length&&x(S,{bare:!0,small:!0,onClick:()=>r.value=!0,children:I(`showMore`)})]})}
function sn({note:{text:t,author:n,at:r},onDelete:i}){let a=d(!1)
,o=n.startsWith(`agent:`)?g(n.slice(6)):n.replace(/^key:/,``)
;return x(`div`,{class:`saved-note`,children:[x(se,{text:t,markdown:!0}),x(`div`,{class:`row`,children:[x(`span`,{class:`small-text soft grow`,children:[o,`, `,_(r)]}),i&&x(S,{small:!0,...a.value?{}:{bare:!0,icon:e,iconLabel:I(`notes.delete`)},onClick:a.value?i:()=>a.value=!0,onBlur:()=>a.value=!1,children:a.value&&I(`notes.confirm`)})]})]})}
function cn({busy:e,onSave:t,onCancel:n}){let r=a(null)
;return h(()=>r.current?.focus(),[]),x(`form`,{class:`new-note`,onSubmit:e=>{e.preventDefault(),t(r.current?.value.trim()??``)
},children:[x(`textarea`,{ref:r,class:`field`,rows:2,dir:`auto`,"aria-label":I(`notes.text`)}),x(`div`,{class:`row`,children:[x(S,{type:`submit`,small:!0,disabled:e,children:I(`save`)}),x(S,{bare:!0,small:!0,onClick:n,children:b(`form.cancel`)})]})]})}
function Z({title:e,contacts:t,action:n,onSelect:r,disabled:i}){return t.length===0?null:x(`section`,{class:`contact-section`,children:[x(`h2`,{children:e}),x(`ul`,{class:`contact-list`,"aria-label":e,children:t.map(e=>x(`li`,{class:`row`,children:[x(`div`,{class:`grow`,children:[x(`p`,{class:`cut`,dir:`auto`,children:L(e)}),x(`p`,{class:`cut small-text soft`,children:le(e)})]}),r&&x(S,{small:!0,disabled:i,"aria-label":`${n}: ${L(e)}`,onClick:()=>r(e),children:n})]},e.contact_id))})]})}
function Q({contact:e,conversation:t,status:n,actions:a,rareActions:o,readOnly:s=!1,selected:c,onOpen:l,children:u}){let f=d(null)
,{busy:p,error:m,run:h}=j()
,{value:g}=e.profile.data
,{value:_}=e.profile.problem
,v=g?.identifiers??[]
,y=g?it(g,t?.attributes):t?.attributes??{}
,b=g?.attributes.name??t?.name??(g?L(g):``)
,C=Object.entries(y).filter(([e,t])=>(e!==`name`||t!==b)&&!G(e,t,v))
,w=!g&&_?.code===`not_allowed`&&_.details.field===`through`
,D=g!==null&&!s
,O=e=>()=>f.value=e
;return x(k,{children:[x(`section`,{class:`contact-section contact-profile`,"data-contact":g?.contact_id,children:[x(`div`,{class:`row who`,children:[x(ee,{name:b,class:`big`}),x(`div`,{class:`grow`,children:[x(`h2`,{dir:`auto`,children:b}),n]}),D&&x(r,{label:I(`menu`),icon:i,children:[x(S,{bare:!0,onClick:O(`edit`),children:I(`edit.title`)}),x(S,{bare:!0,onClick:O(`find`),children:I(`merge.find`)}),t&&x(S,{bare:!0,onClick:O(`link`),children:I(`link.title`)})]})]}),x(`div`,{class:`contact-actions`,children:a}),x(`dl`,{class:`facts`,children:[x(Y,{identifiers:v}),C.map(([e,t])=>x(J,{name:e,value:t},e)),u]}),x(ce,{label:I(`tags.title`),addLabel:I(`tags.add`),tags:g?.tags??[],available:re(t?.unit),onChange:D?t=>void h(()=>e.changeTags(t)):void 0}),t&&x(rn,{session:t.session,revision:t.revision}),x(`div`,{class:`contact-actions`,children:[o,g&&x(W,{of:{contact:g.contact_id}})]}),w&&!s&&x(`p`,{class:`small-text soft`,children:I(`notRouted`)}),x(T,{text:m.value||(_&&!s&&!w?E(_):``)})]}),x(Z,{title:I(`duplicates.title`),contacts:g?.duplicates??[],action:I(`merge.go`),onSelect:D?e=>f.value={merge:e}:null}),x(Z,{title:I(`members.title`),contacts:g?.members??[],action:I(`members.split`),disabled:p.value,onSelect:D?t=>void h(()=>e.split(t.contact_id)):null}),x(dt,{contact:e,session:t?.session,selected:c,onOpen:l}),x(on,{contact:e,readOnly:s}),x(ln,{contact:e,conversation:t,open:f.value,onChange:e=>f.value=e})]})}
function ln({contact:e,conversation:t,open:n,onChange:r}){let{value:i}=e.profile.data
,a=()=>r(null)
;if(!n||!i)return null;if(n===`edit`)return x(B,{contact:e,profile:i,onClose:a});if(typeof n==`object`)return x(H,{contact:e,profile:i,other:n.merge,onClose:a});let o=async({contact_id:e})=>{t&&await U(t.session,e),t?.onLinked?.(e),a()
}
,s=n===`link`
;return x(V,{title:I(s?`link.title`:`merge.find`),hint:s?I(`link.hint`):``,action:I(s?`link.go`:`merge.next`),except:i.contact_id,onSelect:s?o:async e=>r({merge:e}),onClose:a})}
var un=250
,$={contacts:[],error:``,isDone:!1}
;function dn(e,t=null){let n=e.trim()
,r=d({q:``,...$})
;return l(()=>{if(n.length<2)return;let e=!0
,t=setTimeout(async()=>{let t=await P(`GET /v1/contacts`,{query:{q:n}}).then(({contacts:e})=>({contacts:e,error:``}),e=>({contacts:[],error:E(e)}))
;e&&(r.value={q:n,...t,isDone:!0})
},un)
;return()=>{e=!1,clearTimeout(t)
}},[n,t]),r.value.q===n?r.value:$}
export{Y as a,G as c,nt as d,z as f,q as i,W as l,Q as n,ot as o,J as r,at as s,dn as t,U as u};