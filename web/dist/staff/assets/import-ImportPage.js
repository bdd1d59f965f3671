import{En as e,Et as t,Gr as n,Kr as r,Or as i,Sr as a,Tr as o,Tt as s,Ut as c,Wr as l,Xr as u,Zn as d,_t as f,a as p,di as m,dt as h,ei as g,ni as _,o as v,oi as y,rr as b,ti as x,ui as S,vr as C,xr as w}from"./shared.js";import{k as T,ut as E,w as D}from"./words.js";import{t as O}from"./Notice.js";import{t as k}from"./Sheet.js";import"./NewEntry.js";var A={kind:`What to import`,"kind.agents":`Agents`,"kind.contacts":`Contacts`,"kind.responses":`Standard responses`,intro:`An import adds and updates entries. It deletes none, and an empty cell changes nothing. You see a preview first.`,file:`CSV or Excel file`,sheet:`Sheet`,"file.hint":`up to 10 MB and 50,000 rows`,"file.tooLarge":`The file is larger than 10 MB. Split it into several files.`,"file.unreadable":`The file cannot be read. Choose it again.`,template:`Download a template`,reading:`Reading the file…`,format:`Format`,"format.found":`The header is in row {row}. Separator: {separator}`,"format.header":`The header is in row {row}.`,"format.tab":`tab`,encoding:`Encoding`,"encoding.guessed":`This file does not say how it is encoded. If these values look wrong, select another encoding.`,"encoding.samples":`Sample values:`,unit:`Unit of new entries without one`,passwords:`Passwords`,"passwords.temporary":`Temporary passwords for new agents`,"passwords.single_sign_on":`None; new agents use single sign-on`,"passwords.reset":`Also replace unused temporary passwords`,columns:`Columns`,"columns.ignored":{one:`{count} column is ignored.`,other:`{count} columns are ignored.`},column:`Column`,"column.header":`Header`,"column.sample":`First value`,"column.field":`Import as`,"column.fieldOf":`Import column {letter} as`,"column.ignore":`Ignore`,preview:`Preview`,"preview.empty":`No rows to show.`,show:`Show`,"show.all":`All rows`,row:`Row`,status:`Status`,"status.new":`New`,"status.changed":`Changed`,"status.unchanged":`Unchanged`,"status.invalid":`Invalid`,counts:`{new} new, {changed} changed, {unchanged} unchanged, {invalid} invalid`,changes:`Changes: {fields}`,"problem.column":`Column {letter} ({field}):`,"problem.letter":`Column {letter}:`,"pages.position":`{from}–{to} of {count}`,"pages.previous":`Previous`,"pages.next":`Next`,skip:{one:`Skip the invalid row`,other:`Skip the {count} invalid rows`},"skip.needed":`Correct the invalid rows and choose the file again, or skip them.`,apply:{one:`Import {count} row`,other:`Import {count} rows`},progress:`Importing… {done} of {count} rows`,"progress.retrying":`The server is not responding. Retrying; keep this page open.`,outdated:`Somebody has made a change since the preview. Check the new preview, and import again.`,done:{one:`{count} row was imported.`,other:`{count} rows were imported.`},"done.version":`They are in version {version}.`,"done.rejected":`Rows that were not imported`,"done.passwords":{one:`{count} agent has a temporary password. Download it now; it is not shown again.`,other:`{count} agents have temporary passwords. Download them now; they are not shown again.`},"done.download":`Download the passwords`,again:`Import another file`,"field.name":`Name`,"field.nick":`Display name`,"field.units":`Units`,"field.unit":`Unit`,"field.roles":`Roles`,"field.queues":`Queues`,"field.capacity":`Capacity`,"field.skills":`Skills`,"field.resume_allowance":`Resume allowance`,"field.password":`Password`,"field.role.":`Role: {name}`,"field.queue.":`Queue: {name}`,"field.skill.":`Skill: {name}`,"field.customer":`Customer number`,"field.email":`Email`,"field.phone":`Phone`,"field.mobile":`Mobile`,"field.first_name":`First name`,"field.last_name":`Last name`,"field.middle_name":`Middle name`,"field.display_name":`Display name`,"field.company":`Company`,"field.status":`Status`,"field.suspended":`Suspended`,"field.teams":`Teams`,"field.email.":`Email {name}`,"field.phone.":`Phone {name}`,"field.attribute.":`Attribute: {name}`,"field.add_tags":`Add tags`,"field.remove_tags":`Remove tags`,"field.assign_queue":`Assign to queue`,"field.assign_agent":`Assign to agent`,"field.then":`Then (complete or snooze)`,"field.snooze_hours":`Snooze for hours`,"field.shortcut":`Shortcut`,"field.category":`Category`,"field.text":`Text`,"field.text.":`Text ({name})`,"cause.required":`{message}`,"cause.scientific_notation":`{message}`,"cause.decimal_number":`{message}`,"cause.formula_error":`{message}`,"cause.wrong_encoding":`{message}`,"cause.lost_characters":`{message}`,"cause.not_a_number":`{message}`,"cause.not_a_boolean":`{message}`,"cause.not_a_skill":`{message}`,"cause.line_break":`{message}`,"cause.extra_cells":`{message}`,"cause.stray_quote":`{message}`,"cause.not_data":`{message}`,"cause.duplicate":`{message}`,"cause.several_contacts":`{message}`,"cause.unknown_name":`{message}`,"cause.invalid":`{message}`}
,j=n(A,{de:()=>l(()=>import(`./import-de.js`),[],import.meta.url)})
,M=e=>e in A
;function N(e){let t=e.indexOf(`.`)+1
,n=`field.${t?e.slice(0,t):e}`
;return M(n)?j(n,{name:e.slice(t)}):e}
var P={agents:{name:`ann.lee`,nick:`Ann`,units:``,roles:`agent`,queues:``,capacity:`3`,skills:``},contacts:{customer:`C-1001`,email:`ann.lee@example.com`,phone:`+44 20 7946 0018`,first_name:`Ann`,last_name:`Lee`},responses:{name:`greeting`,shortcut:`hi`,category:`general`,"text.en":`Hello!`,"text.de":`Guten Tag!`}}
,F=e=>!(D.value&&/^units?$/.test(e))
,I=[[`utf-8`,`UTF-8`],[`windows-1252`,`Windows-1252 (ä, é, ñ)`],[`macintosh`,`Macintosh (ä, é, ñ)`],[`ibm850`,`MS-DOS 850 (ä, é, ñ)`],[`windows-1250`,`Windows-1250 (č, ł, ő)`],[`windows-1257`,`Windows-1257 (ā, ė, ų)`],[`windows-1254`,`Windows-1254 (ğ, ı, ş)`],[`windows-1251`,`Windows-1251 (Кириллица)`],[`windows-1253`,`Windows-1253 (Ελληνικά)`],[`windows-1255`,`Windows-1255 (עברית)`],[`windows-1256`,`Windows-1256 (العربية)`],[`windows-1258`,`Windows-1258 (Tiếng Việt)`],[`windows-874`,`Windows-874 (ไทย)`],[`shift_jis`,`Shift JIS (日本語)`],[`gbk`,`GBK (简体中文)`],[`big5`,`Big5 (繁體中文)`],[`euc-kr`,`EUC-KR (한국어)`],[`utf-16le`,`UTF-16 LE`],[`utf-16be`,`UTF-16 BE`]]
,L=[`temporary`,`single_sign_on`,`reset`]
;function R({job:n,preview:i}){let a=n.choices.value
,o=L.filter(e=>e!==`single_sign_on`||i.single_sign_on)
,s=i.sheet===void 0
,c=i.separator===`	`?j(`format.tab`):`"${i.separator}"`
;return e(`section`,{"aria-labelledby":`import-format`,children:[e(`h2`,{id:`import-format`,children:j(`format`)}),e(`p`,{class:`soft`,children:j(s?`format.found`:`format.header`,{row:i.header_row,separator:c})}),e(`div`,{class:`admin-toolbar`,children:[s&&e(t,{label:j(`encoding`),choices:I.map(([e,t])=>({value:e,label:t})),value:n.isReading.value?a.encoding??i.encoding:i.encoding,onChange:e=>n.choose({encoding:e.currentTarget.value})}),n.kind!==`responses`&&i.units.length>1&&e(t,{label:j(`unit`),choices:i.units.map(e=>({value:e,label:e})),value:a.unit??i.unit,onChange:e=>n.choose({unit:e.currentTarget.value})}),n.kind===`agents`&&e(t,{label:j(`passwords`),choices:o.map(e=>({value:e,label:j(`passwords.${e}`)})),value:a.passwords,onChange:e=>n.choose({passwords:e.currentTarget.value})})]}),s&&i.samples.length>0&&e(O,{kind:i.encoding_guessed?`warning`:`info`,children:[i.encoding_guessed&&e(`p`,{children:j(`encoding.guessed`)}),e(`p`,{children:[j(`encoding.samples`),` `,e(`b`,{children:i.samples.map(r).join(` · `)})]})]})]})}
function z({header:e,field:t},{fields:n,columns:r}){let i=[...e.replace(/^attribute?[.:]/i,``)].slice(0,64).join(``).trim()
,a=e=>{if(e===`attribute.`)return i;if(e===`email.`||e===`phone.`){let n=r.map(t=>t.field?.startsWith(e)?Number(t.field.slice(e.length)):1)
;return t?.startsWith(e)?``:String(Math.max(...n)+1)}let n=i.toLowerCase()
;return(e===`text.`?/^[a-z]{2,3}(-[a-z0-9]+)*$/:/^[a-z0-9-]+$/).test(n)?n:``}
,o=n.filter(F).map(e=>e.endsWith(`.`)?a(e)&&e+a(e):e)
;return[...new Set([...o,t??``])].filter(Boolean)}
function B({job:t,preview:n}){let{columns:i}=t.choices.value
,a=n.columns.some(({sample:e})=>e)
,o=n.columns.filter(({sample:e})=>e||!a||n.errors.length>0)
,s=o.filter(({field:e})=>!e).length
;return e(`section`,{"aria-labelledby":`import-columns`,children:[e(`h2`,{id:`import-columns`,children:j(`columns`)}),s>0&&e(O,{kind:`warning`,children:j(`columns.ignored`,{count:s})}),e(`table`,{class:`admin-table import-columns`,children:[e(`thead`,{children:e(`tr`,{children:[e(`th`,{scope:`col`,children:j(`column`)}),e(`th`,{scope:`col`,children:j(`column.header`)}),e(`th`,{scope:`col`,children:j(`column.sample`)}),e(`th`,{scope:`col`,children:j(`column.field`)})]})}),e(`tbody`,{children:o.map(a=>e(`tr`,{children:[e(`th`,{scope:`row`,children:a.letter}),e(`td`,{children:r(a.header)}),e(`td`,{class:`soft`,children:r(a.sample)}),e(`td`,{children:e(`select`,{class:`field`,"aria-label":j(`column.fieldOf`,{letter:a.letter}),value:i[a.letter]??a.field??``,onChange:e=>t.choose({columns:{...i,[a.letter]:e.currentTarget.value}}),children:[e(`option`,{value:``,children:j(`column.ignore`)}),z(a,n).map(t=>e(`option`,{value:t,children:N(t)},t))]})})]},a.letter))})]})]})}
var V=[`agents`,`contacts`,`responses`]
,H=10<<20
,U=500
,W=3e5
,G=class{constructor(e){this.choices=_({passwords:`temporary`,columns:{}}),this.preview=_(null),this.sheets=_([]),this.isReading=_(!1),this.skipsInvalid=_(!1),this.error=_(``),this.progress=_(null),this.isRetrying=_(!1),this.result=_(null),this.hasSavedPasswords=_(!1),this.rows=g(()=>this.preview.value?.rows.filter(({status:e})=>e===`new`||e===`changed`)??[]),this.isBlocked=g(()=>(this.preview.value?.counts.invalid??0)>0&&!this.skipsInvalid.value),this.isUnfinished=g(()=>this.progress.value!==null||!!this.result.value?.passwords.length&&!this.hasSavedPasswords.value),this.file=null,this.generation=0,this.key=o(),this.kind=e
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
let c={token:b.peek()?.token??``,path:{kind:t},query:s,file:n,timeoutMs:W}
,l=await C(`POST /v1/admin/import/{kind}/preview`,c).catch(t=>(e===this.generation&&(this.error.value=q(t)),null))
;e===this.generation&&(this.preview.value=l?K(t,l):null,l&&(this.sheets.value=this.preview.value?.sheets??[]),this.isReading.value=!1,this.skipsInvalid.value=!1,this.key=o())
}
async apply(){let e=this.preview.peek()
;if(e&&this.progress.peek()===null){this.error.value=``;
try{let t=await this.send(e.version)
;this.result.value=t,this.kind===`agents`&&t.version&&T(t.version)
}catch(e){let t=e instanceof w&&e.code===`version_conflict`
;t&&await this.read(),this.error.value=t?j(`outdated`):q(e)
}finally{this.progress.value=null,this.isRetrying.value=!1
}}}
async send(e){let t=this.rows.peek().map(({row:e,values:t})=>({row:e,values:t}))
,n=this.kind===`contacts`?U:t.length
,r={imported:0,rejected:[],passwords:[]}
;for(let i=0
;i<t.length;i+=n){this.progress.value=i;
let o={path:{kind:this.kind},header:{"If-Match":String(e),"Idempotency-Key":`${this.key}-${i}`},body:{rows:t.slice(i,i+n),passwords:this.choices.peek().passwords},timeoutMs:W}
,s=await a(()=>d(`POST /v1/admin/import/{kind}/apply`,o),()=>this.isRetrying.value=!0)
;this.isRetrying.value=!1,r={...s,imported:r.imported+s.imported,rejected:[...r.rejected,...s.rejected]}
}return r}
}
;function K(e,t){if(e!==`agents`)return t;let n=t.rows.map(e=>e.status===`new`?{...e,values:{capacity:`3`,...e.values}}:e)
;return{...t,rows:n}}
var q=e=>e instanceof w&&!e.retryable&&e.status!==401?f(e.message):h(e)
,J=50
;function Y({column:e,field:t,cause:n,value:r,message:a}){let o=t?N(t):``
;return`${e?j(o?`problem.column`:`problem.letter`,{letter:e,field:o}):o&&`${o}:`} ${j(`cause.${n}`,{value:r,message:i(f(a))})}`.trim()}
function X({rows:t,order:n,label:r}){let i=u(0)
,a=Math.min(i.value,Math.max(0,Math.ceil(t.length/J)-1))*J
,o=t.slice(a,a+J)
,c=[...new Set([...n,...o.flatMap(({values:e})=>Object.keys(e)).filter(F)])]
,l=e=>i.value=Math.max(0,a/J+e)
;return t.length===0?e(`p`,{class:`soft`,children:j(`preview.empty`)}):e(m,{children:[e(`section`,{class:`import-rows`,tabIndex:0,"aria-label":r,children:e(`table`,{class:`admin-table`,children:[e(`thead`,{children:e(`tr`,{children:[e(`th`,{scope:`col`,children:j(`row`)}),e(`th`,{scope:`col`,children:j(`status`)}),c.map(t=>e(`th`,{scope:`col`,children:N(t)},t))]})}),e(`tbody`,{children:o.map(({row:t,status:n,values:r,changed:i,problems:a})=>e(`tr`,{class:n,children:[e(`th`,{scope:`row`,children:t}),e(`td`,{class:`import-status`,children:[e(`b`,{children:j(`status.${n}`)}),n===`changed`&&e(`p`,{class:`soft`,children:j(`changes`,{fields:i.map(N).join(`, `)})}),a.map(t=>e(`p`,{children:Y(t)},Y(t)))]}),c.map(t=>e(`td`,{children:e(`bdi`,{children:/^(email|phone|mobile)/.test(t)?r[t]?.replaceAll(` ::: `,`, `):r[t]})},t))]},t))})]})}),t.length>J&&e(`div`,{class:`import-pages`,children:[e(s,{small:!0,"aria-disabled":a===0,onClick:()=>l(-1),children:j(`pages.previous`)}),e(`span`,{role:`status`,children:j(`pages.position`,{from:a+1,to:a+o.length,count:t.length})}),e(s,{small:!0,"aria-disabled":a+J>=t.length,onClick:()=>l(1),children:j(`pages.next`)})]})]})}
var Z=[`new`,`changed`,`unchanged`,`invalid`]
,Q=_(new G(`agents`))
,$=b.peek()?.agent
;x(()=>{let e=b.value?.agent??$
;e!==$&&(Q.value=new G(`agents`)),$=e
}),addEventListener(`beforeunload`,e=>Q.peek().isUnfinished.peek()&&e.preventDefault());
function ee(){let t=Q.value
,[n,r]=[t.preview.value,t.result.value]
;return e(k,{title:E(`page.import`),class:`import`,children:r?e(ie,{job:t,result:r}):e(m,{children:[e(`fieldset`,{disabled:t.progress.value!==null,children:[e(te,{job:t}),n&&e(R,{job:t,preview:n}),n&&e(B,{job:t,preview:n})]}),n&&e(ne,{job:t,preview:n}),t.error.value&&e(O,{kind:`error`,children:t.error.value}),n&&n.errors.length===0&&e(re,{job:t,invalid:n.counts.invalid})]})})}
function te({job:n}){let r=Object.fromEntries(Object.entries(P[n.kind]).filter(([e])=>F(e)))
,i=n.preview.value?.counts
;return e(`section`,{children:[e(`p`,{children:j(`intro`)}),e(`div`,{class:`admin-toolbar`,children:[e(t,{label:j(`kind`),choices:V.map(e=>({value:e,label:j(`kind.${e}`)})),value:n.kind,onChange:e=>Q.value=new G(e.currentTarget.value)}),e(t,{type:`file`,label:j(`file`),hint:j(`file.hint`),onClick:e=>e.currentTarget.value=``,onChange:({currentTarget:{files:e}})=>e?.[0]&&n.open(e[0])},n.kind),n.sheets.value.length>1&&e(t,{label:j(`sheet`),choices:n.sheets.value.map(e=>({value:e,label:e})),value:n.choices.value.sheet??n.preview.value?.sheet??``,onChange:e=>n.choose({sheet:e.currentTarget.value,columns:{}})}),e(s,{icon:c,onClick:()=>p(`${n.kind}.csv`,[Object.keys(r).map(N),Object.values(r)]),children:j(`template`)})]}),e(`p`,{role:`status`,class:`import-counts`,children:n.isReading.value?j(`reading`):i&&j(`counts`,i)})]})}
function ne({job:n,preview:r}){let a=u(null)
,o=a.value??(r.counts.invalid>0?`invalid`:``)
;return e(`section`,{"aria-labelledby":`import-preview`,"aria-busy":n.isReading.value,children:[e(`h2`,{id:`import-preview`,children:j(`preview`)}),r.errors.map(t=>e(O,{kind:`error`,children:i(f(t))},t)),r.warnings.map(t=>e(O,{kind:`warning`,children:i(f(t))},t)),e(`div`,{class:`admin-toolbar`,children:e(t,{label:j(`show`),emptyLabel:`${j(`show.all`)} (${r.rows.length})`,choices:Z.map(e=>({value:e,label:`${j(`status.${e}`)} (${r.counts[e]})`})),value:o,onChange:e=>a.value=e.currentTarget.value})}),e(X,{label:j(`kind.${n.kind}`),rows:o?r.rows.filter(({status:e})=>e===o):r.rows,order:r.columns.flatMap(({field:e,sample:t})=>e&&t?e:[])},o)]})}
function re({job:t,invalid:n}){let[r,i]=[t.progress.value,t.rows.value.length]
;return r===null?e(`section`,{children:[n>0&&e(`label`,{class:`import-skip`,children:[e(`input`,{type:`checkbox`,checked:t.skipsInvalid.value,onChange:e=>t.skipsInvalid.value=e.currentTarget.checked}),j(`skip`,{count:n})]}),e(`div`,{class:`import-pages`,children:[e(s,{primary:!0,disabled:i===0||t.isBlocked.value||t.isReading.value,onClick:()=>t.apply(),children:j(`apply`,{count:i})}),t.isBlocked.value&&e(`span`,{class:`soft`,children:j(`skip.needed`)})]})]}):e(`section`,{children:[e(`progress`,{"aria-labelledby":`import-progress`,max:i,...t.kind===`contacts`?{value:r}:{}}),e(`p`,{id:`import-progress`,role:`status`,children:t.isRetrying.value?j(`progress.retrying`):j(`progress`,{done:r,count:i})})]})}
function ie({job:t,result:n}){let{imported:r,version:i,passwords:a,rejected:o}=n
,l=y(null)
;return S(()=>l.current?.focus(),[]),e(`section`,{children:[e(`h2`,{ref:l,tabIndex:-1,children:j(`done`,{count:r})}),i!==void 0&&e(`p`,{children:j(`done.version`,{version:String(i)})}),a.length>0&&e(O,{kind:`warning`,children:j(`done.passwords`,{count:a.length})}),o.length>0&&e(`h3`,{children:j(`done.rejected`)}),o.length>0&&e(X,{rows:o,order:[],label:j(`done.rejected`)}),e(`div`,{class:`admin-toolbar`,children:[a.length>0&&e(s,{primary:!0,icon:c,onClick:()=>{v(a),t.hasSavedPasswords.value=!0
},children:j(`done.download`)}),e(s,{disabled:t.isUnfinished.value,onClick:()=>Q.value=new G(t.kind),children:j(`again`)})]})]})}
export{ee as default};