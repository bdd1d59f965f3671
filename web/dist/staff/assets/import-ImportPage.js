import{$r as e,En as t,Et as n,Hr as r,Jn as i,Qr as a,Sr as o,Tr as s,Tt as c,Ur as l,Ut as u,Vr as d,Zr as f,_t as p,ci as m,dt as h,er as g,hr as _,l as v,qr as y,ri as b,si as x,u as S,vr as C,yr as w}from"./shared.js";import{A as T,T as E,ut as D}from"./words.js";import{t as O}from"./Notice.js";import{t as k}from"./Sheet.js";import"./NewEntry.js";var A={kind:`What to import`,"kind.agents":`Agents`,"kind.contacts":`Contacts`,"kind.responses":`Standard responses`,intro:`An import adds and updates entries. It deletes none, and an empty cell changes nothing. You see a preview first.`,file:`CSV or Excel file`,sheet:`Sheet`,"file.hint":`up to 10 MB and 50,000 rows`,"file.tooLarge":`The file is larger than 10 MB. Split it into several files.`,"file.unreadable":`The file cannot be read. Choose it again.`,template:`Download a template`,reading:`Reading the file…`,format:`Format`,"format.found":`The header is in row {row}. Separator: {separator}`,"format.header":`The header is in row {row}.`,"format.tab":`tab`,encoding:`Encoding`,"encoding.guessed":`This file does not say how it is encoded. If these values look wrong, select another encoding.`,"encoding.samples":`Sample values:`,unit:`Unit of new entries without one`,passwords:`Passwords`,"passwords.temporary":`Temporary passwords for new agents`,"passwords.single_sign_on":`None; new agents use single sign-on`,"passwords.reset":`Also replace unused temporary passwords`,columns:`Columns`,"columns.ignored":{one:`{count} column is ignored.`,other:`{count} columns are ignored.`},column:`Column`,"column.header":`Header`,"column.sample":`First value`,"column.field":`Import as`,"column.fieldOf":`Import column {letter} as`,"column.ignore":`Ignore`,preview:`Preview`,"preview.empty":`No rows to show.`,show:`Show`,"show.all":`All rows`,row:`Row`,status:`Status`,"status.new":`New`,"status.changed":`Changed`,"status.unchanged":`Unchanged`,"status.invalid":`Invalid`,counts:`{new} new, {changed} changed, {unchanged} unchanged, {invalid} invalid`,changes:`Changes: {fields}`,"problem.column":`Column {letter} ({field}):`,"problem.letter":`Column {letter}:`,"pages.position":`{from}–{to} of {count}`,"pages.previous":`Previous`,"pages.next":`Next`,skip:{one:`Skip the invalid row`,other:`Skip the {count} invalid rows`},"skip.needed":`Correct the invalid rows and choose the file again, or skip them.`,apply:{one:`Import {count} row`,other:`Import {count} rows`},progress:`Importing… {done} of {count} rows`,"progress.retrying":`The server is not responding. Retrying; keep this page open.`,outdated:`Somebody has made a change since the preview. Check the new preview, and import again.`,done:{one:`{count} row was imported.`,other:`{count} rows were imported.`},"done.version":`They are in version {version}.`,"done.rejected":`Rows that were not imported`,"done.passwords":{one:`{count} agent has a temporary password. Download it now; it is not shown again.`,other:`{count} agents have temporary passwords. Download them now; they are not shown again.`},"done.download":`Download the passwords`,again:`Import another file`,"field.name":`Name`,"field.nick":`Display name`,"field.units":`Units`,"field.unit":`Unit`,"field.roles":`Roles`,"field.queues":`Queues`,"field.capacity":`Capacity`,"field.skills":`Skills`,"field.resume_allowance":`Resume allowance`,"field.password":`Password`,"field.role.":`Role: {name}`,"field.queue.":`Queue: {name}`,"field.skill.":`Skill: {name}`,"field.customer":`Customer number`,"field.email":`Email`,"field.phone":`Phone`,"field.mobile":`Mobile`,"field.first_name":`First name`,"field.last_name":`Last name`,"field.middle_name":`Middle name`,"field.display_name":`Display name`,"field.company":`Company`,"field.status":`Status`,"field.suspended":`Suspended`,"field.teams":`Teams`,"field.email.":`Email {name}`,"field.phone.":`Phone {name}`,"field.attribute.":`Attribute: {name}`,"field.add_tags":`Add tags`,"field.remove_tags":`Remove tags`,"field.assign_queue":`Assign to queue`,"field.assign_agent":`Assign to agent`,"field.then":`Then (complete or snooze)`,"field.snooze_hours":`Snooze for hours`,"field.shortcut":`Shortcut`,"field.category":`Category`,"field.text":`Text`,"field.text.":`Text ({name})`,"cause.required":`{message}`,"cause.scientific_notation":`{message}`,"cause.decimal_number":`{message}`,"cause.formula_error":`{message}`,"cause.wrong_encoding":`{message}`,"cause.lost_characters":`{message}`,"cause.not_a_number":`{message}`,"cause.not_a_boolean":`{message}`,"cause.not_a_skill":`{message}`,"cause.line_break":`{message}`,"cause.extra_cells":`{message}`,"cause.stray_quote":`{message}`,"cause.not_data":`{message}`,"cause.duplicate":`{message}`,"cause.several_contacts":`{message}`,"cause.unknown_name":`{message}`,"cause.invalid":`{message}`}
,j=r(A,{de:()=>d(()=>import(`./import-de.js`),[],import.meta.url)})
,M=e=>e in A
;function N(e){let t=e.indexOf(`.`)+1
,n=`field.${t?e.slice(0,t):e}`
;return M(n)?j(n,{name:e.slice(t)}):e}
var P={agents:{name:`ann.lee`,nick:`Ann`,units:``,roles:`agent`,queues:``,capacity:`3`,skills:``},contacts:{customer:`C-1001`,email:`ann.lee@example.com`,phone:`+44 20 7946 0018`,first_name:`Ann`,last_name:`Lee`},responses:{name:`greeting`,shortcut:`hi`,category:`general`,"text.en":`Hello!`,"text.de":`Guten Tag!`}}
,F=e=>!(E.value&&/^units?$/.test(e))
,I=[[`utf-8`,`UTF-8`],[`windows-1252`,`Windows-1252 (ä, é, ñ)`],[`macintosh`,`Macintosh (ä, é, ñ)`],[`windows-1250`,`Windows-1250 (č, ł, ő)`],[`windows-1257`,`Windows-1257 (ā, ė, ų)`],[`windows-1254`,`Windows-1254 (ğ, ı, ş)`],[`windows-1251`,`Windows-1251 (Кириллица)`],[`windows-1253`,`Windows-1253 (Ελληνικά)`],[`windows-1255`,`Windows-1255 (עברית)`],[`windows-1256`,`Windows-1256 (العربية)`],[`windows-1258`,`Windows-1258 (Tiếng Việt)`],[`windows-874`,`Windows-874 (ไทย)`],[`shift_jis`,`Shift JIS (日本語)`],[`gbk`,`GBK (简体中文)`],[`big5`,`Big5 (繁體中文)`],[`euc-kr`,`EUC-KR (한국어)`],[`utf-16le`,`UTF-16 LE`],[`utf-16be`,`UTF-16 BE`]]
,L=[`temporary`,`single_sign_on`,`reset`]
;function R({job:e,preview:r}){let i=e.choices.value
,a=L.filter(e=>e!==`single_sign_on`||r.single_sign_on)
,o=r.sheet===void 0
,s=r.separator===`	`?j(`format.tab`):`"${r.separator}"`
;return t(`section`,{"aria-labelledby":`import-format`,children:[t(`h2`,{id:`import-format`,children:j(`format`)}),t(`p`,{class:`soft`,children:j(o?`format.found`:`format.header`,{row:r.header_row,separator:s})}),t(`div`,{class:`admin-toolbar`,children:[o&&t(n,{label:j(`encoding`),choices:I.map(([e,t])=>({value:e,label:t})),value:e.isReading.value?i.encoding??r.encoding:r.encoding,onChange:t=>e.choose({encoding:t.currentTarget.value})}),e.kind!==`responses`&&r.units.length>1&&t(n,{label:j(`unit`),choices:r.units.map(e=>({value:e,label:e})),value:i.unit??r.unit,onChange:t=>e.choose({unit:t.currentTarget.value})}),e.kind===`agents`&&t(n,{label:j(`passwords`),choices:a.map(e=>({value:e,label:j(`passwords.${e}`)})),value:i.passwords,onChange:t=>e.choose({passwords:t.currentTarget.value})})]}),o&&r.samples.length>0&&t(O,{kind:r.encoding_guessed?`warning`:`info`,children:[r.encoding_guessed&&t(`p`,{children:j(`encoding.guessed`)}),t(`p`,{children:[j(`encoding.samples`),` `,t(`b`,{children:r.samples.map(l).join(` · `)})]})]})]})}
function z({header:e,field:t},{fields:n,columns:r}){let i=[...e.replace(/^attribute?[.:]/i,``)].slice(0,64).join(``).trim()
,a=e=>{if(e===`attribute.`)return i;if(e===`email.`||e===`phone.`){let n=r.map(t=>t.field?.startsWith(e)?Number(t.field.slice(e.length)):1)
;return t?.startsWith(e)?``:String(Math.max(...n)+1)}let n=i.toLowerCase()
;return(e===`text.`?/^[a-z]{2,3}(-[a-z0-9]+)*$/:/^[a-z0-9-]+$/).test(n)?n:``}
,o=n.filter(F).map(e=>e.endsWith(`.`)?a(e)&&e+a(e):e)
;return[...new Set([...o,t??``])].filter(Boolean)}
function B({job:e,preview:n}){let{columns:r}=e.choices.value
,i=n.columns.some(({sample:e})=>e)
,a=n.columns.filter(({sample:e})=>e||!i||n.errors.length>0)
,o=a.filter(({field:e})=>!e).length
;return t(`section`,{"aria-labelledby":`import-columns`,children:[t(`h2`,{id:`import-columns`,children:j(`columns`)}),o>0&&t(O,{kind:`warning`,children:j(`columns.ignored`,{count:o})}),t(`table`,{class:`admin-table import-columns`,children:[t(`thead`,{children:t(`tr`,{children:[t(`th`,{scope:`col`,children:j(`column`)}),t(`th`,{scope:`col`,children:j(`column.header`)}),t(`th`,{scope:`col`,children:j(`column.sample`)}),t(`th`,{scope:`col`,children:j(`column.field`)})]})}),t(`tbody`,{children:a.map(i=>t(`tr`,{children:[t(`th`,{scope:`row`,children:i.letter}),t(`td`,{children:l(i.header)}),t(`td`,{class:`soft`,children:l(i.sample)}),t(`td`,{children:t(`select`,{class:`field`,"aria-label":j(`column.fieldOf`,{letter:i.letter}),value:r[i.letter]??i.field??``,onChange:t=>e.choose({columns:{...r,[i.letter]:t.currentTarget.value}}),children:[t(`option`,{value:``,children:j(`column.ignore`)}),z(i,n).map(e=>t(`option`,{value:e,children:N(e)},e))]})})]},i.letter))})]})]})}
var V=[`agents`,`contacts`,`responses`]
,H=10<<20
,U=500
,W=3e5
,G=class{constructor(t){this.choices=e({passwords:`temporary`,columns:{}}),this.preview=e(null),this.sheets=e([]),this.isReading=e(!1),this.skipsInvalid=e(!1),this.error=e(``),this.progress=e(null),this.isRetrying=e(!1),this.result=e(null),this.hasSavedPasswords=e(!1),this.rows=f(()=>this.preview.value?.rows.filter(({status:e})=>e===`new`||e===`changed`)??[]),this.isBlocked=f(()=>(this.preview.value?.counts.invalid??0)>0&&!this.skipsInvalid.value),this.isUnfinished=f(()=>this.progress.value!==null||!!this.result.value?.passwords.length&&!this.hasSavedPasswords.value),this.file=null,this.generation=0,this.key=o(),this.kind=t
}
async open(e){this.generation+=1,this.preview.value=null,this.sheets.value=[],this.isReading.value=!1,this.choices.value={passwords:this.choices.peek().passwords,columns:{}};
let t=e.size>H
,n=t?null:await e.arrayBuffer().catch(()=>null)
;if(this.file=n&&new Blob([n],{type:`application/octet-stream`}),this.file)return this.read();this.error.value=j(t?`file.tooLarge`:`file.unreadable`)
}
choose(e){return this.choices.value={...this.choices.peek(),...e},this.read()}
async read(){this.generation+=1;
let{generation:e,kind:t,file:n}=this
;if(!n)return;let{columns:r,...i}=this.choices.peek()
,a=Object.entries(r).map(([e,t])=>[`column.${e}`,t||` `])
,s={...i,...Object.fromEntries(a)}
;this.isReading.value=!0,this.error.value=``;
let c={token:g.peek()?.token??``,path:{kind:t},query:s,file:n,timeoutMs:W}
,l=await _(`POST /v1/admin/import/{kind}/preview`,c).catch(t=>(e===this.generation&&(this.error.value=q(t)),null))
;e===this.generation&&(this.preview.value=l?K(t,l):null,l&&(this.sheets.value=this.preview.value?.sheets??[]),this.isReading.value=!1,this.skipsInvalid.value=!1,this.key=o())
}
async apply(){let e=this.preview.peek()
;if(e&&this.progress.peek()===null){this.error.value=``;
try{let t=await this.send(e.version)
;this.result.value=t,this.kind===`agents`&&t.version&&T(t.version)
}catch(e){let t=e instanceof C&&e.code===`version_conflict`
;t&&await this.read(),this.error.value=t?j(`outdated`):q(e)
}finally{this.progress.value=null,this.isRetrying.value=!1
}}}
async send(e){let t=this.rows.peek().map(({row:e,values:t})=>({row:e,values:t}))
,n=this.kind===`contacts`?U:t.length
,r={imported:0,rejected:[],passwords:[]}
;for(let a=0
;a<t.length;a+=n){this.progress.value=a;
let o={path:{kind:this.kind},header:{"If-Match":String(e),"Idempotency-Key":`${this.key}-${a}`},body:{rows:t.slice(a,a+n),passwords:this.choices.peek().passwords},timeoutMs:W}
,s=await w(()=>i(`POST /v1/admin/import/{kind}/apply`,o),()=>this.isRetrying.value=!0)
;this.isRetrying.value=!1,r={...s,imported:r.imported+s.imported,rejected:[...r.rejected,...s.rejected]}
}return r}
}
;function K(e,t){if(e!==`agents`)return t;let n=t.rows.map(e=>e.status===`new`?{...e,values:{capacity:`3`,...e.values}}:e)
;return{...t,rows:n}}
var q=e=>e instanceof C&&!e.retryable&&e.status!==401?p(e.message):h(e)
,J=50
;function Y({column:e,field:t,cause:n,value:r,message:i}){let a=t?N(t):``
;return`${e?j(a?`problem.column`:`problem.letter`,{letter:e,field:a}):a&&`${a}:`} ${j(`cause.${n}`,{value:r,message:s(p(i))})}`.trim()}
function X({rows:e,order:n,label:r}){let i=y(0)
,a=Math.min(i.value,Math.max(0,Math.ceil(e.length/J)-1))*J
,o=e.slice(a,a+J)
,s=[...new Set([...n,...o.flatMap(({values:e})=>Object.keys(e)).filter(F)])]
,l=e=>i.value=Math.max(0,a/J+e)
;return e.length===0?t(`p`,{class:`soft`,children:j(`preview.empty`)}):t(m,{children:[t(`section`,{class:`import-rows`,tabIndex:0,"aria-label":r,children:t(`table`,{class:`admin-table`,children:[t(`thead`,{children:t(`tr`,{children:[t(`th`,{scope:`col`,children:j(`row`)}),t(`th`,{scope:`col`,children:j(`status`)}),s.map(e=>t(`th`,{scope:`col`,children:N(e)},e))]})}),t(`tbody`,{children:o.map(({row:e,status:n,values:r,changed:i,problems:a})=>t(`tr`,{class:n,children:[t(`th`,{scope:`row`,children:e}),t(`td`,{class:`import-status`,children:[t(`b`,{children:j(`status.${n}`)}),n===`changed`&&t(`p`,{class:`soft`,children:j(`changes`,{fields:i.map(N).join(`, `)})}),a.map(e=>t(`p`,{children:Y(e)},Y(e)))]}),s.map(e=>t(`td`,{children:t(`bdi`,{children:/^(email|phone|mobile)/.test(e)?r[e]?.replaceAll(` ::: `,`, `):r[e]})},e))]},e))})]})}),e.length>J&&t(`div`,{class:`import-pages`,children:[t(c,{small:!0,"aria-disabled":a===0,onClick:()=>l(-1),children:j(`pages.previous`)}),t(`span`,{role:`status`,children:j(`pages.position`,{from:a+1,to:a+o.length,count:e.length})}),t(c,{small:!0,"aria-disabled":a+J>=e.length,onClick:()=>l(1),children:j(`pages.next`)})]})]})}
var Z=[`new`,`changed`,`unchanged`,`invalid`]
,Q=e(new G(`agents`))
,$=g.peek()?.agent
;a(()=>{let e=g.value?.agent??$
;e!==$&&(Q.value=new G(`agents`)),$=e
}),addEventListener(`beforeunload`,e=>Q.peek().isUnfinished.peek()&&e.preventDefault());
function ee(){let e=Q.value
,[n,r]=[e.preview.value,e.result.value]
;return t(k,{title:D(`page.import`),class:`import`,children:r?t(ie,{job:e,result:r}):t(m,{children:[t(`fieldset`,{disabled:e.progress.value!==null,children:[t(te,{job:e}),n&&t(R,{job:e,preview:n}),n&&t(B,{job:e,preview:n})]}),n&&t(ne,{job:e,preview:n}),e.error.value&&t(O,{kind:`error`,children:e.error.value}),n&&n.errors.length===0&&t(re,{job:e,invalid:n.counts.invalid})]})})}
function te({job:e}){let r=Object.fromEntries(Object.entries(P[e.kind]).filter(([e])=>F(e)))
,i=e.preview.value?.counts
;return t(`section`,{children:[t(`p`,{children:j(`intro`)}),t(`div`,{class:`admin-toolbar`,children:[t(n,{label:j(`kind`),choices:V.map(e=>({value:e,label:j(`kind.${e}`)})),value:e.kind,onChange:e=>Q.value=new G(e.currentTarget.value)}),t(n,{type:`file`,label:j(`file`),hint:j(`file.hint`),onClick:e=>e.currentTarget.value=``,onChange:({currentTarget:{files:t}})=>t?.[0]&&e.open(t[0])},e.kind),e.sheets.value.length>1&&t(n,{label:j(`sheet`),choices:e.sheets.value.map(e=>({value:e,label:e})),value:e.choices.value.sheet??e.preview.value?.sheet??``,onChange:t=>e.choose({sheet:t.currentTarget.value,columns:{}})}),t(c,{icon:u,onClick:()=>v(`${e.kind}.csv`,[Object.keys(r).map(N),Object.values(r)]),children:j(`template`)})]}),t(`p`,{role:`status`,class:`import-counts`,children:e.isReading.value?j(`reading`):i&&j(`counts`,i)})]})}
function ne({job:e,preview:r}){let i=y(null)
,a=i.value??(r.counts.invalid>0?`invalid`:``)
;return t(`section`,{"aria-labelledby":`import-preview`,"aria-busy":e.isReading.value,children:[t(`h2`,{id:`import-preview`,children:j(`preview`)}),r.errors.map(e=>t(O,{kind:`error`,children:s(p(e))},e)),r.warnings.map(e=>t(O,{kind:`warning`,children:s(p(e))},e)),t(`div`,{class:`admin-toolbar`,children:t(n,{label:j(`show`),emptyLabel:`${j(`show.all`)} (${r.rows.length})`,choices:Z.map(e=>({value:e,label:`${j(`status.${e}`)} (${r.counts[e]})`})),value:a,onChange:e=>i.value=e.currentTarget.value})}),t(X,{label:j(`kind.${e.kind}`),rows:a?r.rows.filter(({status:e})=>e===a):r.rows,order:r.columns.flatMap(({field:e,sample:t})=>e&&t?e:[])},a)]})}
function re({job:e,invalid:n}){let[r,i]=[e.progress.value,e.rows.value.length]
;return r===null?t(`section`,{children:[n>0&&t(`label`,{class:`import-skip`,children:[t(`input`,{type:`checkbox`,checked:e.skipsInvalid.value,onChange:t=>e.skipsInvalid.value=t.currentTarget.checked}),j(`skip`,{count:n})]}),t(`div`,{class:`import-pages`,children:[t(c,{primary:!0,disabled:i===0||e.isBlocked.value||e.isReading.value,onClick:()=>e.apply(),children:j(`apply`,{count:i})}),e.isBlocked.value&&t(`span`,{class:`soft`,children:j(`skip.needed`)})]})]}):t(`section`,{children:[t(`progress`,{"aria-labelledby":`import-progress`,max:i,...e.kind===`contacts`?{value:r}:{}}),t(`p`,{id:`import-progress`,role:`status`,children:e.isRetrying.value?j(`progress.retrying`):j(`progress`,{done:r,count:i})})]})}
function ie({job:e,result:n}){let{imported:r,version:i,passwords:a,rejected:o}=n
,s=b(null)
;return x(()=>s.current?.focus(),[]),t(`section`,{children:[t(`h2`,{ref:s,tabIndex:-1,children:j(`done`,{count:r})}),i!==void 0&&t(`p`,{children:j(`done.version`,{version:String(i)})}),a.length>0&&t(O,{kind:`warning`,children:j(`done.passwords`,{count:a.length})}),o.length>0&&t(`h3`,{children:j(`done.rejected`)}),o.length>0&&t(X,{rows:o,order:[],label:j(`done.rejected`)}),t(`div`,{class:`admin-toolbar`,children:[a.length>0&&t(c,{primary:!0,icon:u,onClick:()=>{S(a),e.hasSavedPasswords.value=!0
},children:j(`done.download`)}),t(c,{disabled:e.isUnfinished.value,onClick:()=>Q.value=new G(e.kind),children:j(`again`)})]})]})}
export{ee as default};